// SPDX-License-Identifier: Apache-2.0
// Times, counts and sentences as people read them.
import { numberText, t } from "./language/language";

/** "8.40 s", "12 min 5 s" or "3 h 20 min". */
export function timeText(seconds: number): string {
  if (seconds < 600) return t("{seconds} s", { seconds: numberText(Number(seconds.toFixed(2)), { minimumFractionDigits: 2 }) });
  const whole = Math.round(seconds);
  if (whole < 7200) return t("{minutes} min {seconds} s", { minutes: Math.floor(whole / 60), seconds: whole % 60 });
  const minutes = Math.round(whole / 60);
  return t("{hours} h {minutes} min", { hours: `${Math.floor(minutes / 60)}`, minutes: minutes % 60 });
}

/** "250 ms" or "1.20 s": for short times. */
export function delayText(seconds: number): string {
  return seconds < 1 ? t("{milliseconds} ms", { milliseconds: `${Math.round(seconds * 1000)}` }) : timeText(seconds);
}

/** "no payments", "1 payment", "4 payments". Only for the laboratory, which is English. */
export function counted(count: number, one: string, many = `${one}s`): string {
  if (count === 0) return `no ${many}`;
  return `${count.toLocaleString("en")} ${count === 1 ? one : many}`;
}

/** "spend one coin in two payments" as a sentence. */
export function sentence(text: string): string {
  const whole = text.charAt(0).toUpperCase() + text.slice(1);
  return /\p{Sentence_Terminal}$/u.test(whole) || whole === "" ? whole : t("{sentence}.", { sentence: whole });
}

/** A typed number in ASCII: a Chinese keyboard gives "９。5" for "9.5". */
export const plainNumber = (text: string): string => text.replace(/[！-～]/g, (sign) => sign.normalize("NFKC")).replace("。", ".").trim();

/** Reads "12.5" as an amount in the smallest unit. Null if it is no positive amount with at most eight decimals. */
export function readAmount(text: string): number | null {
  const match = /^(\d{0,9})(?:[.,](\d{0,8}))?$/.exec(plainNumber(text));
  if (!match || (match[1] + (match[2] ?? "")).length === 0) return null;
  const amount = Number(match[1]) * 100_000_000 + Number((match[2] ?? "").padEnd(8, "0"));
  return amount > 0 ? amount : null;
}

/** Whether a typed amount is a thousand times larger in some languages, as "1,500" and "1.500" are. */
export const hasTwoReadings = (text: string): boolean => /^[1-9]\d{0,2}[.,]\d{3}$/.test(plainNumber(text));

/** "0.41 s", "38 s", "9.8 min": a mean, with three digits at most. */
export function durationText(seconds: number): string {
  const [value, unit] = seconds < 120 ? [seconds, "s"] : seconds < 7200 ? [seconds / 60, "min"] : [seconds / 3600, "h"];
  return `${value.toLocaleString("en", { maximumSignificantDigits: 3 })} ${unit}`;
}

/** "35 %", "41.6 %" or "0.1 %": only 0 reads as 0, and only 1 as 100. */
export function shareText(share: number): string {
  if (share > 0 && share < 0.00001) return `< ${numberText(0.001)} %`;
  if (share < 1 && share >= 0.9995) return `> ${numberText(99.9)} %`;
  return `${numberText(share * 100, { maximumSignificantDigits: share < 0.01 ? 2 : 3 })} %`;
}

/** A text in which case and accents make no difference, for searches. */
export const folded = (text: string): string => text.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase().trim();

/** Whether the text is the beginning of a hash or an address, or a shortened form such as "0004ab12…9be0". */
export function isShortFor(text: string, whole: string): boolean {
  const [start, end = ""] = text.toLowerCase().split(/…|\.{2,}/);
  return start.length >= 4 && whole.startsWith(start) && whole.endsWith(end);
}
