// SPDX-License-Identifier: Apache-2.0
// Puts a student of the lessons in front of a page in Chromium.
import type { BrowserContextOptions, Locator, Page } from "playwright-core";
import { fixChance, look } from "../lessons/screen";
import { type Hands, Student } from "../lessons/student";
import type { Visitor } from "./visit";

export const still: BrowserContextOptions = { reducedMotion: "reduce" };

export const button = (page: Page, name: string): Locator => page.getByRole("button", { name: new RegExp(`^${name}(:.*)?$`) });

export function mouse(page: Page): Hands {
  return {
    look: () => page.evaluate(look),
    press: (name) => button(page, name).click(),
    set: (label, value) => page.getByLabel(label, { exact: true }).fill(value),
  };
}

export async function studentAt({ page, address, program }: Visitor, fragment: string, hands = mouse(page), seed = 1, knows = true): Promise<Student> {
  await page.goto(address + fragment);
  await page.evaluate(fixChance);
  return new Student(hands, program, seed, knows);
}
