// SPDX-License-Identifier: Apache-2.0
// A member's phone, in Chromium or WebKitGTK. PICTURES names a folder for a screenshot of each screen.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import type { TestContext } from "node:test";
import type { BrowserContext, Page } from "playwright-core";
import { scratchFolder } from "../browser/program";
import { eventually } from "../browser/visit";
import { otherHost } from "../class/other_host";
import type { Browser } from "../site/browsers";
import { WebKit } from "../site/webkit";

type Tab = Pick<Browser, "open" | "evaluate" | "screenshot" | "errors">;

export const password = "a phone's pässword";
/** It is about noon in its time zone, so no test runs across the beginning of a till's day. */
const timezoneId = `Etc/GMT${new Intl.NumberFormat("en", { signDisplay: "always" }).format(new Date().getUTCHours() - 12)}`;
export const phoneSize = { viewport: { width: 375, height: 667 }, deviceScaleFactor: 2, timezoneId };
const photos = scratchFolder();

/** Runs in the page. */
function typeInto(label: string, text: string): void {
  const field = Array.from(document.querySelectorAll("label")).find((each) => each.textContent.startsWith(label))?.control;
  if (!(field instanceof HTMLInputElement || field instanceof HTMLTextAreaElement)) throw new Error(`no field "${label}" in: ${document.body.innerText}`);
  field.focus();
  field.select();
  document.execCommand("insertText", false, text);
}

/** Runs in the page. */
function tap(name: string, times: number): void {
  const target = Array.from(document.querySelectorAll<HTMLElement>("button, a, summary, label")).find((each) => each.textContent.trim().startsWith(name));
  if (!target) throw new Error(`no button "${name}" in: ${document.body.innerText}`);
  for (let time = 0; time < times; time += 1) target.click();
}

/** Runs in the page. It deletes no database, because WebKit can let that wait for the connection of a worker that has ended. */
async function emptyStorage(): Promise<void> {
  localStorage.clear();
  sessionStorage.clear();
  const result = <Value>(request: IDBRequest<Value>): Promise<Value> => new Promise((done) => (request.onsuccess = () => done(request.result)));
  for (const { name = "" } of await indexedDB.databases()) {
    const database = await result(indexedDB.open(name));
    const stores = Array.from(database.objectStoreNames);
    const transaction = database.transaction(stores, "readwrite");
    for (const store of stores) transaction.objectStore(store).clear();
    await new Promise((done) => (transaction.oncomplete = done));
    database.close();
  }
}

/** Runs in the page. Holds the lock of the wallet's store until `release` is called. */
export function holdStore(): Promise<void> {
  return new Promise((held) => {
    const opening = indexedDB.open("bezant-wallet");
    opening.onsuccess = () => {
      const store = opening.result.transaction("wallets", "readwrite").objectStore("wallets");
      let isHeld = true;
      Object.assign(window, { release: () => (isHeld = false) });
      const spin = (): void => void (store.count().onsuccess = () => (held(), isHeld ? spin() : opening.result.close()));
      spin();
    };
  });
}

export class Phone {
  readonly tab: Tab;
  /** Is called with the name of each screen that a test names. */
  inspect: (screen: string) => Promise<void>;
  words = "";
  unit = "BZT";

  constructor(tab: Tab, name: string) {
    this.tab = tab;
    const folder = process.env.PICTURES;
    this.inspect = (screen) => (folder ? tab.screenshot(join(folder, `${name}-${screen}.png`)) : Promise.resolve());
  }

  /** Opens a link in a new page, as the camera does. */
  async open(link: string): Promise<void> {
    await this.tab.open("about:blank");
    await this.tab.open(link);
  }

  readonly text = (): Promise<string> => this.tab.evaluate(() => document.body.innerText);
  readonly type = (label: string, text: string): Promise<void> => eventually(() => this.tab.evaluate(typeInto, label, text));
  readonly press = (name: string, times = 1): Promise<void> => eventually(() => this.tab.evaluate(tap, name, times));

  clearStorage(): Promise<void> {
    return this.tab.evaluate(emptyStorage);
  }

  /** Waits for a text, and gives its groups. */
  async sees(pattern: RegExp, screen?: string): Promise<string[]> {
    const found = await eventually(async () => {
      const text = await this.text();
      return pattern.exec(text) ?? assert.fail(`no ${pattern} in: ${text}`);
    });
    if (screen) await this.inspect(screen);
    return found.slice(1);
  }

  async seesBalance(amount: string, screen?: string): Promise<void> {
    await this.sees(new RegExp(`✓ up to date\\s+${amount.replace(".", "\\.")} ${this.unit}`), screen);
  }

  async choosePassword(button: string, chosen = password): Promise<void> {
    await this.type("New password", chosen);
    await this.type("The password again", chosen);
    await this.press(button);
  }

  async writeWords(): Promise<void> {
    await this.sees(/on paper/, "words");
    const words = await this.tab.evaluate(() => Array.from(document.querySelectorAll("ol li"), (item) => item.textContent));
    this.words = words.join(" ");
    await this.press("I have written");
    for (const place of await this.sees(/Word (\d+)\s+Word (\d+)/, "check")) await this.type(`Word ${place}`, words[Number(place) - 1]);
    await this.press("Open the wallet");
  }

  /** Makes a wallet by an invitation or a request to pay. */
  async join(link: string): Promise<void> {
    await this.open(link);
    await this.sees(/A wallet on this phone/, "welcome");
    await this.press("Create a wallet");
    await this.sees(/Choose a password/, "password");
    await this.choosePassword("Create the wallet");
    await this.writeWords();
  }

  async restore(words: string, chosen = password): Promise<void> {
    await this.type("Your seed phrase", words);
    await this.inspect("restore");
    await this.choosePassword("Restore the wallet", chosen);
  }

  /** Gives what a camera reads from the QR code on the screen. */
  async scan(): Promise<string> {
    const photo = join(photos, "photo.png");
    await this.tab.evaluate(() => document.querySelector(".qr")?.scrollIntoView({ block: "center" }));
    await this.tab.screenshot(photo);
    return execFileSync("zbarimg", ["--quiet", "--raw", "--nodbus", "-Sdisable", "-Sqrcode.enable", photo], { encoding: "utf8" }).trim();
  }

  /** Goes from home to a request for money, and gives the link in its QR code. */
  async request(amount: string, note: string, name = ""): Promise<string> {
    await this.press("Receive");
    await this.type("Amount", amount);
    await this.type("Note", note);
    if (name) await this.type("Your name", name);
    await this.inspect("receive");
    await this.press("Show the code");
    await this.sees(/Scan to pay/, "request");
    return eventually(() => this.scan());
  }

  /** Types the password below a payment's fee, and gives that fee. */
  async readFee(typed = password): Promise<string> {
    const [fee] = await this.sees(/Fee\s+([\d.]+) BZT/, "confirm");
    await this.type("Password", typed);
    return fee;
  }
}

/** A tab of Chromium. The tabs of one context are those of one phone. */
export class ChromiumPhone extends Phone {
  readonly page: Page;

  private constructor(page: Page, name: string) {
    const errors: string[] = [];
    page.on("pageerror", (error) => errors.push(String(error)));
    // The second is the icon of a page that `open` has just left.
    const harmless = /Failed to load resource|icon\.svg\S*' from origin 'null'/;
    page.on("console", (message) => message.type() === "error" && !harmless.test(message.text()) && errors.push(message.text()));
    const tab: Tab = {
      errors,
      open: async (link) => void (await page.goto(link)),
      evaluate: (steps, ...values) => page.evaluate(`(${steps.toString()})(...${JSON.stringify(values)})`),
      screenshot: async (path) => void (await page.screenshot({ path, fullPage: true })),
    };
    super(tab, name);
    this.page = page;
  }

  static async inTab(context: BrowserContext, name: string): Promise<ChromiumPhone> {
    return new ChromiumPhone(await context.newPage(), name);
  }

  async chooseLanguage(tag: string): Promise<void> {
    await this.page.selectOption("[name=language]", tag);
    await this.page.waitForSelector(`html[lang=${tag}] h1`);
  }

  /** As the browser's settings do. */
  override async clearStorage(): Promise<void> {
    const session = await this.page.context().newCDPSession(this.page);
    await session.send("Storage.clearDataForOrigin", { origin: new URL(this.page.url()).origin, storageTypes: "all" });
  }
}

/** Starts WebKitGTK on the other host, until the test ends. */
export async function webKitPhone(context: TestContext, name: string): Promise<Phone> {
  const webkit = await WebKit.start(otherHost());
  context.after(webkit.end);
  await webkit.resize(460, 820);
  return new Phone(webkit, `webkit-${name}`);
}

/** Gives an amount less others, as the wallet writes it. */
export function less(amount: string, ...others: string[]): string {
  const units = others.reduce((rest, other) => rest - Math.round(1e8 * Number(other)), Math.round(1e8 * Number(amount)));
  return (units / 1e8).toFixed(8).replace(/0{1,6}$/, "");
}
