// SPDX-License-Identifier: Apache-2.0
// Messages that are made where the language is unknown: in the C++ (src/core/base/phrase.hpp) and in workers.
import type { Failure, Phrase } from "#messages/run";

/** Marks a message for translation. The id must be a literal. */
export const phrase = (id: string, values: Record<string, string | number> = {}): Phrase & { values: typeof values } => ({ id, values });

type Plain = ReturnType<typeof phrase>;

const englishOf = ({ id, values }: Plain): string => id.replace(/\{(\w+)\}/g, (_, name: string) => `${values[name]}`);

/** A `Failure` that the page can translate. */
export function phrasedFailure(what: Plain, advice?: Plain): Required<Failure> {
  return { what: englishOf(what), advice: advice ? englishOf(advice) : "", phrases: advice ? [what, advice] : [what] };
}
