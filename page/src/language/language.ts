// SPDX-License-Identifier: Apache-2.0
// Sentences, numbers and amounts in the page's language (docs/recipes.md). Without a catalogue, as in a worker, that is English.
import { type Catalogue, type Language, pseudoTag, pseudoText } from "./catalogue";
import { takeLanguage } from "./choice";

const { ids, languages } = (globalThis as { bezantCatalogue?: Catalogue }).bezantCatalogue ?? { ids: [], languages: [] };
const indexOfId = new Map(ids.map((id, index) => [id, index]));
const english: Language = { tag: "en", isByModel: false, formOf: (count) => (count === 1 ? 0 : 1), messages: [] };
const pseudo: Language = { ...english, tag: pseudoTag, isByModel: true };

export const offeredLanguages = [english, ...languages];
const known = [...offeredLanguages, pseudo];
const chosenTag = languages.length > 0 ? takeLanguage(known.map(({ tag }) => tag)) : "en";
export let chosenLanguage = known.find(({ tag }) => tag === chosenTag) ?? english;
let spoken = chosenLanguage;
let isLaboratory = ids.length === 0;

/** Gives the chosen language its messages, on a page whose catalogue has none. If `load` fails, the page is English. */
export async function loadMessages(load: (tag: string) => Promise<Language["messages"]>): Promise<void> {
  if (!languages.includes(chosenLanguage)) return;
  try {
    chosenLanguage.messages = await load(chosenLanguage.tag);
  } catch {
    spoken = chosenLanguage = english;
  }
}

/** The laboratory is English, and so is what it shares with the translated pages. */
export function keepEnglish(isEnglish: boolean): void {
  isLaboratory = isEnglish || ids.length === 0;
  spoken = isEnglish ? english : chosenLanguage;
  document.documentElement.lang = spoken.tag;
}

/** Mexico writes numbers otherwise than Spain. */
const regionalTag = chosenLanguage === english ? "en" : (navigator.languages.find((tag) => new RegExp(`^${chosenTag}-[A-Z]{2}$|^${chosenTag}-\\d{3}$`).test(tag)) ?? chosenTag);

/** For `Intl` and `toLocaleString`. */
export const locale = (): string => (spoken === english ? "en" : regionalTag);

/** The text of a message, with its marks. `forms` is the English singular, and the plural if the message has one. */
export function templateOf(forms: readonly string[], count = 1): string {
  const index = indexOfId.get(forms[0]);
  const original = forms[english.formOf(count)] ?? forms[0];
  if (index === undefined) return original;
  if (spoken === pseudo) return pseudoText(original);
  return spoken.messages[index]?.[forms.length > 1 ? spoken.formOf(count) : 0] ?? original;
}

export type Values = Readonly<Record<string, string | number>>;

export const numberText = (number: number, options?: Intl.NumberFormatOptions): string => number.toLocaleString(locale(), options);

/** Puts the values in. Braces in a value stay text. */
export function filled(template: string, values: Values): string {
  return template.replace(/\{(\w+)\}/g, (mark, name: string) => {
    const value = values[name] ?? mark;
    return typeof value === "number" ? numberText(value) : value;
  });
}

/** Translates a whole sentence: t("{name} pays you.", { name }). The id must be a literal. */
export const t = (id: string, values: Values = {}): string => filled(templateOf([id]), values);

/** Translates a sentence that depends on {count}: plural("{count} block waits.", "{count} blocks wait.", 3). */
export const plural = (one: string, many: string, count: number, values: Values = {}): string =>
  filled(templateOf([one, many], count), { count, ...values });

/** "Ann, Ben and Cem". */
export function listText(items: readonly string[]): string {
  const parts = new Intl.ListFormat(spoken === english ? "en-GB" : locale()).formatToParts(items);
  return parts.map(({ type, value }) => (type === "literal" && spoken === pseudo ? pseudoText(value) : value)).join("");
}

const decimalSign = numberText(1.5).includes(",") ? "," : ".";

/**
 * Writes an amount such as "1234.50" with the language's decimal sign. A translated amount has no groups of thousands and never
 * three decimals, so a reader or a field of any language takes it for the same amount.
 */
export function localAmount(amount: string): string {
  if (isLaboratory) return amount;
  if (spoken === english) return amount.replace(/^\D?[1-9]\d*\.\d{3}$/, "$&0");
  return amount.replace(/,/g, "").replace(/\.\d{3}$/, "$&0").replace(".", decimalSign);
}
