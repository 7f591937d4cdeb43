// SPDX-License-Identifier: Apache-2.0
// The student's node.py, which the browser keeps after each change. All tabs share it.
import { download } from "../../src/saving/download";
import { recall } from "../../src/storage";
import { starter } from "./starter";
import { Store } from "./store";

const key = "bezant-lab-node.py";

interface State {
  text: string;
  /** Why the browser does not keep this text. In a conflict it keeps that of another tab. */
  trouble: "blocked" | "full" | "conflict" | null;
}

const stored = (): string | null => recall("localStorage", key);

export class Work extends Store<State> {
  /** What this tab has last read from the storage or written to it. It overwrites nothing else unasked. */
  private base = stored();
  /** The last text that the student has elsewhere, too. */
  private inFile = starter["node.py"];

  constructor() {
    super({ text: starter["node.py"], trouble: null });
    if (this.base === null) this.keepOwn();
    else this.change({ text: this.base });
    addEventListener("storage", (event) => {
      if (event.key === key || event.key === null) this.follow(event);
    });
    addEventListener("beforeunload", (event) => {
      if (this.current.trouble && this.current.text !== this.inFile) event.preventDefault();
    });
  }

  readonly edit = (text: string): void => {
    if (text === this.current.text) return;
    const isInConflict = this.current.trouble === "conflict" || (stored() ?? this.base) !== this.base;
    this.change(isInConflict ? { text, trouble: "conflict" } : { text });
    if (!isInConflict) this.keepOwn();
  };

  readonly save = (): void => {
    this.inFile = this.current.text;
    download(new Blob([this.inFile], { type: "text/x-python" }), "node.py");
  };

  /** Writes this tab's text. If the browser refuses it, the text before stays there. */
  readonly keepOwn = (): void => {
    try {
      localStorage.setItem(key, this.current.text);
      this.base = this.current.text;
      this.change({ trouble: null });
    } catch (error) {
      this.change({ trouble: error instanceof DOMException && error.name === "QuotaExceededError" ? "full" : "blocked" });
    }
  };

  readonly takeOther = (): void => this.take(stored() ?? this.current.text);

  private take(text: string): void {
    this.base = text;
    this.change({ text, trouble: null });
  }

  /** Takes over another tab's change if that tab has made it to the text that this one shows. */
  private follow({ oldValue, newValue }: StorageEvent): void {
    if (newValue === null) this.keepOwn();
    else if ([oldValue, newValue].includes(this.current.text)) this.take(newValue);
    else this.change({ trouble: "conflict" });
  }
}
