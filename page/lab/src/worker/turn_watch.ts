// SPDX-License-Identifier: Apache-2.0
import { answerSeconds, logCharactersShown } from "../notices";

/** A little more than the judge calls a flood (src/lab/running/answer_lines.hpp). */
const outputMax = { bytes: 4_100_000, lines: 11_000 };
/** The judge keeps only the end of a log. */
const logCharactersKept = 100_000;
/** Python polls about once a microsecond, which is too often to read the clock. */
const pollsPerLook = 256;
/** In the terminal a line is judged as soon as it is written, so a node that goes on after it is not waited for. */
const looksAfterLine = 100;
/** A longer time between two looks means that the device has slept. */
const lookMillisecondsMax = 1000;

/** The page gets each of the first writes of a turn at once, and later ones in batches, so that a loop cannot flood it. */
const writes = { atOnce: 20, inBatch: 1000 };

/** Collects what a node writes on one event, and decides when it must be stopped. */
export class TurnWatch {
  output = "";
  private readonly logPieces: string[] = [];
  private logCharacters = 0;
  private readonly decoders = { output: new TextDecoder(), log: new TextDecoder() };
  private bytes = 0;
  private lines = 0;
  private polls = 0;
  private looksLeft = Infinity;
  private millisecondsLeft = answerSeconds * 1000;
  private lastLook = performance.now();

  private logWrites = 0;
  private untold = "";
  private readonly onLog: (text: string) => void;

  constructor(onLog: (text: string) => void) {
    this.onLog = onLog;
  }

  addOutput(bytes: Uint8Array): number {
    if (this.isFlooded()) return bytes.length;
    const text = this.decoders.output.decode(bytes.subarray(0, outputMax.bytes), { stream: true });
    this.output += text;
    this.bytes += bytes.length;
    this.lines += text.split("\n").length - 1;
    if (/\S\n/.test(text)) this.looksLeft = Math.min(this.looksLeft, looksAfterLine);
    return bytes.length;
  }

  addLog(bytes: Uint8Array): number {
    const text = this.decoders.log.decode(bytes.subarray(-logCharactersKept), { stream: true });
    this.logPieces.push(text);
    this.logCharacters += text.length;
    while (this.logCharacters > 2 * logCharactersKept) this.logCharacters -= this.logPieces.shift()?.length ?? 0;
    this.untold += text;
    if (this.untold.length > 2 * logCharactersShown) this.untold = this.untold.slice(-logCharactersShown);
    if ((this.logWrites += 1) <= writes.atOnce || this.logWrites % writes.inBatch === 0) this.tellLog();
    return bytes.length;
  }

  /** Hands on what was logged since the last call. */
  tellLog(): void {
    if (this.untold !== "") this.onLog(this.untold.slice(-logCharactersShown));
    this.untold = "";
  }

  log(): string {
    return this.logPieces.join("");
  }

  /** Answers a poll of Python: whether the node must be stopped now. */
  mustStop(): boolean {
    if ((this.polls += 1) % pollsPerLook !== 0) return false;
    const now = performance.now();
    this.millisecondsLeft -= Math.min(now - this.lastLook, lookMillisecondsMax);
    this.lastLook = now;
    return this.millisecondsLeft < 0 || (this.looksLeft -= 1) < 0 || this.isFlooded();
  }

  private isFlooded(): boolean {
    return this.bytes > outputMax.bytes || this.lines > outputMax.lines;
  }
}
