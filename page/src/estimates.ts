// SPDX-License-Identifier: Apache-2.0
// Means over seeds and their intervals, as people read them.
import type { Estimate, Measure } from "#messages/run";
import { durationText, shareText } from "./texts";

export function measureText(value: number, unit: Measure["unit"]): string {
  if (unit === "seconds") return durationText(value);
  return unit === "number" ? value.toLocaleString("en", { maximumSignificantDigits: 3 }) : shareText(value);
}

/** The range that covers both estimates, if luck can explain their difference: their intervals overlap, or are not known yet. */
export function commonRange(one: Estimate, other: Estimate): Pick<Estimate, "interval"> | null {
  if (!one.interval || !other.interval) return {};
  if (one.interval[1] < other.interval[0] || other.interval[1] < one.interval[0]) return null;
  return { interval: [Math.min(one.interval[0], other.interval[0]), Math.max(one.interval[1], other.interval[1])] };
}

/** "31.2 to 34.0 %"; empty if there is no interval yet. Measures are counts, shares and times, so it begins at 0 at the least. */
export function intervalText({ interval }: Pick<Estimate, "interval">, unit: Measure["unit"]): string {
  if (!interval) return "";
  const [low, high] = interval.map((value) => measureText(Math.max(0, value), unit));
  const ending = /\s\D+$/.exec(high)?.[0] ?? "";
  return `${ending !== "" && low.endsWith(ending) ? low.slice(0, -ending.length) : low} to ${high}`;
}
