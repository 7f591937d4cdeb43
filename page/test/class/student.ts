// SPDX-License-Identifier: Apache-2.0
// A student with a phone in Chromium, and looks at pages.
import assert from "node:assert/strict";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { violationsIn } from "../axe";

/** Asserts that axe finds nothing, and that nothing is wider than the screen. PICTURES names a folder for a screenshot. */
export async function look(page: Page, name: string): Promise<void> {
  if (process.env.PICTURES) await page.screenshot({ path: join(process.env.PICTURES, `class-${name}.png`) });
  assert.deepEqual(await violationsIn(page), [], name);
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${name} is too wide`);
}

export class Student {
  readonly page: Page;
  readonly name: string;

  private constructor(page: Page, name: string) {
    this.page = page;
    this.name = name;
  }

  /** Errors of its page are added to `problems`. `prepare` runs before the page is loaded. */
  static async open(browser: Browser, address: string, name: string, problems: string[], prepare?: (page: Page) => Promise<unknown>): Promise<Student> {
    const page = await (await browser.newContext({ viewport: { width: 375, height: 667 } })).newPage();
    page.setDefaultTimeout(60_000);
    page.on("pageerror", (error) => problems.push(`${name}: ${error.message}`));
    await prepare?.(page);
    await page.goto(address);
    await page.getByLabel("your name").fill(name);
    return new Student(page, name);
  }

  async press(name: string | RegExp): Promise<void> {
    await this.page.getByRole("button", { name, exact: true }).click();
  }

  async show(screen: string): Promise<void> {
    await this.page.getByRole("navigation").getByRole("button", { name: screen }).click();
  }

  async sees(text: string | RegExp): Promise<void> {
    await this.page.getByText(text).first().waitFor();
  }

  /** Waits for a piece of news. */
  async hears(text: string | RegExp): Promise<void> {
    await this.page.getByRole("log").getByText(text).waitFor();
  }

  async choose(label: string, other: { name: string }): Promise<void> {
    const list = this.page.getByRole("combobox", { name: label });
    const value = await list.locator("option", { hasText: `${other.name} ·` }).getAttribute("value");
    await list.selectOption(value);
  }

  async pay(other: { name: string }, amount: string): Promise<void> {
    await this.choose("to", other);
    await this.page.getByLabel("amount in BZT").fill(amount);
    await this.page.keyboard.press("Enter");
  }

  async cheat(title: string, choose?: () => Promise<void>): Promise<void> {
    await this.show("Cheat");
    await this.page.getByText(title, { exact: true }).click();
    await choose?.();
    await this.press(`Try it: ${title}`);
  }

  /** All coins on the chain, ripe or not, in hundredths of a BZT. Opens the wallet. */
  async balance(): Promise<number> {
    await this.show("Wallet");
    return Number(await this.page.locator("[data-balance]").getAttribute("data-balance")) / 1_000_000;
  }

  async tip(): Promise<{ hash: string | null; height: number }> {
    return this.page.locator("[data-tip]").evaluate((line) => ({ hash: line.getAttribute("data-tip"), height: Number(/\d+/.exec(line.textContent)) }));
  }
}
