// SPDX-License-Identifier: Apache-2.0
// The translations that the build puts in front of a page's script (page/languages/compile.ts).
// The page that the program serves loads the messages of its language later (served.ts).

export interface Language {
  /** As in BCP 47: "de", "pt-BR". */
  tag: string;
  /** A model has translated it, and no person has reviewed it. */
  isByModel: boolean;
  /** The index of the plural form for a count. */
  formOf: (count: number) => number;
  /** The forms of each message, in the order of `Catalogue.ids`. An untranslated message has none. */
  messages: string[][];
}

export interface Catalogue {
  /** The id of a message is its English text, in the singular. */
  ids: string[];
  languages: Language[];
}

/** A value such as {name}, or a tag such as <b> or </b>. */
export const marks = /(\{\w+\}|<\/?\w+>)/;

/** The tag of the pseudo-language, which shows what is not translated and what a longer text breaks. */
export const pseudoTag = "en-XA";

const accented = "áƀçďéƒğĥíĵķĺɱñóþʠřšťúʋŵχýžÁƁÇĎÉƑĞĤÍĴĶĹḾÑÓÞǪŘŠŤÚƲŴΧÝŽ";
const letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";

/** Makes a text 40 % longer by lengthening its words, and replaces each letter of ASCII. */
export function pseudoText(english: string): string {
  const parts = english.split(marks);
  const plain = parts.filter((_, index) => index % 2 === 0).join("");
  const share = (0.4 * plain.length) / plain.replace(/[^a-z]/gi, "").length;
  let owed = 0;
  const lengthen = (word: string): string => {
    owed += share * word.length;
    const added = Math.ceil(owed);
    owed -= added;
    return Array.from(word, (letter) => accented[letters.indexOf(letter)]).join("") + "ž".repeat(added);
  };
  return parts.map((part, index) => (index % 2 === 0 ? part.replace(/[a-z]+/gi, lengthen) : part)).join("");
}
