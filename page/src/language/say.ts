// SPDX-License-Identifier: Apache-2.0
// Translates phrases and failures.
import type { Failure, Phrase } from "#messages/run";
import { filled, localAmount, locale, plural, templateOf } from "./language";

function spanText(seconds: number): string {
  const minutes = Math.max(2, Math.floor(seconds / 60));
  if (minutes < 120) return plural("{count} minute", "{count} minutes", minutes);
  const hours = Math.floor(minutes / 60);
  return hours < 48 ? plural("{count} hour", "{count} hours", hours) : plural("{count} day", "{count} days", Math.floor(hours / 24));
}

function valueText(value: Phrase["values"][string]): string | number {
  if (typeof value !== "object") return value;
  return "amount" in value ? localAmount(value.amount) : spanText(value.seconds);
}

export function say({ id, plural: many, values }: Phrase): string {
  const template = many === undefined ? templateOf([id]) : templateOf([id, many], Number(values.count));
  return filled(template, Object.fromEntries(Object.entries(values).map(([name, value]) => [name, valueText(value)])));
}

/** The failure in the page's language. Without phrases it stays as it is. */
export function translated(failure: Failure): Failure {
  const [what, ...advice] = failure.phrases ?? [];
  if (!what || locale() === "en") return failure;
  try {
    return { ...failure, what: say(what), advice: advice.map(say).join(" ") };
  } catch {
    // A phone gets these phrases from the teacher's program, which may send anything.
    return failure;
  }
}
