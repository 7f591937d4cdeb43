// SPDX-License-Identifier: Apache-2.0
// What a browser keeps of the classes that it has attended at one address.

/** Texts by name that outlive the page. */
export interface Storage {
  get(name: string): string | null;
  set(name: string, text: string): void;
}

/** With what a student joins one class. `seed` is the secret key, in hexadecimal. */
export interface Ticket {
  code: string;
  name: string;
  seed: string;
}

/** `id` is that of the class, and empty until the student has had a seat in it. */
export interface Visit extends Ticket {
  id: string;
  genesis: string;
  isMining: boolean;
}

/** A browser keeps about 5 MB for an address. Older classes keep their key, and get their blocks from the neighbours. */
const classesWithBlocks = 3;

export const randomHex = (bytes: number): string =>
  Array.from(crypto.getRandomValues(new Uint8Array(bytes)), (byte) => byte.toString(16).padStart(2, "0")).join("");

/** People type a code in either case, and with a space in the middle. */
export const codeOf = (typed: string): string => typed.replace(/[\s-]/g, "").toUpperCase();

export const firstVisit = (ticket: Ticket): Visit => ({ ...ticket, id: "", genesis: "", isMining: false });

export class Visits {
  private readonly storage: Storage;
  /** The key for each class, unless the student has brought one from another address. */
  private readonly seed: string;

  constructor(storage: Storage) {
    this.storage = storage;
    this.seed = storage.get("seed") ?? randomHex(32);
    storage.set("seed", this.seed);
  }

  /** False if the browser refuses to keep the key. */
  areKept(): boolean {
    return this.storage.get("seed") !== null;
  }

  /** The visit to the class with this code, or a first one. An empty code means the last class. */
  find(code: string): Visit {
    const all = this.all();
    return all.find((visit) => visit.code === code || code === "") ?? firstVisit({ code, name: all[0]?.name ?? "", seed: this.seed });
  }

  blocksOf(code: string): string[] {
    return (this.storage.get(`blocks-${code}`) ?? "").split(" ").filter(Boolean);
  }

  keep(visit: Visit, blocks: string[]): void {
    const all = [visit, ...this.all().filter(({ code }) => code !== visit.code)];
    for (const { code } of all.slice(classesWithBlocks)) this.storage.set(`blocks-${code}`, "");
    this.storage.set("visits", JSON.stringify(all));
    this.storage.set(`blocks-${visit.code}`, blocks.join(" "));
  }

  /** The newest first. Another tab may have changed them. */
  private all(): Visit[] {
    return JSON.parse(this.storage.get("visits") ?? "[]") as Visit[];
  }
}
