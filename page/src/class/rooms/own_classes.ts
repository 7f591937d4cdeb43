// SPDX-License-Identifier: Apache-2.0
// The classes that a teacher has made in this browser, so that a closed tab loses none.
import { recall } from "../../storage";

/** The answer to POST api/rooms. */
export interface OwnClass {
  code: string;
  secret: string;
  /** When, in milliseconds. Only the browser keeps that. */
  made?: number;
}

const key = "bezant-own-classes";

export function ownClasses(): OwnClass[] {
  return Array.from(new URLSearchParams(recall("localStorage", key) ?? ""), ([code, text]) => {
    const [secret, made] = text.split(" ");
    return { code, secret, made: Number(made) || undefined };
  });
}

function keep(classes: OwnClass[]): void {
  try {
    localStorage.setItem(key, new URLSearchParams(classes.map(({ code, secret, made = 0 }) => [code, `${secret} ${made}`])).toString());
  } catch {
    // The list stays as it was, and the secret link still opens the new class.
  }
}

export const addOwnClass = (added: OwnClass): void => keep([added, ...ownClasses()]);
export const forgetOwnClass = (code: string): void => keep(ownClasses().filter((one) => one.code !== code));
