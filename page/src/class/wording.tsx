// SPDX-License-Identifier: Apache-2.0
// Failures, lists and dates in the page's language.
import type { ReactNode } from "react";
import type { Failure } from "#messages/run";
import { listText, locale } from "../language/language";
import { translated } from "../language/say";
import { sentence } from "../texts";

export function failureText(failure: Failure): string {
  const { what, advice } = translated(failure);
  return `${sentence(what)} ${sentence(advice)}`.trim();
}

/** Joins elements as `listText` joins texts. Each needs a key. */
export function listOf(items: ReactNode[]): ReactNode {
  const joints = listText(items.map(() => "{}")).split("{}");
  return joints.flatMap((joint, index) => [joint, items[index]]);
}

/** An English date has the day first. */
export function timeOf(milliseconds: number, options: Intl.DateTimeFormatOptions): ReactNode {
  const date = new Date(milliseconds);
  return <time dateTime={date.toJSON()}>{date.toLocaleString(locale() === "en" ? "en-GB" : locale(), options)}</time>;
}
