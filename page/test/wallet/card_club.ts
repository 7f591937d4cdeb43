// SPDX-License-Identifier: Apache-2.0
// A club with cards, as docs/club.md describes it. After the founding, only browsers act.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { access } from "node:fs/promises";
import { join } from "node:path";
import type { Browser, BrowserContextOptions } from "playwright-core";
import { violationsIn } from "../axe";
import { eventually, openBrowser } from "../browser/visit";
import { browserOnOtherHost } from "../class/other_host";
import { freePort } from "../free_port";
import { commandOfManual } from "./bar";
import { startCaddy } from "./caddy";
import { Founder } from "./founder";
import { ChromiumPhone, password, phoneSize, type Phone } from "./phone";

export interface Card {
  publicLink: string;
  secretLink: string;
  pin: string;
  /** As they are printed. */
  code: string;
  words: string;
}

/** Gives the entropy of a card's words (BIP 39), in hexadecimal. */
export function secretOf({ words }: Card): string {
  const list = readFileSync("../data/bip39_english.txt", "utf8").split("\n");
  const bits = words.split(" ").reduce((all, word) => (all << 11n) | BigInt(list.indexOf(word)), 0n);
  return (bits >> 4n).toString(16).padStart(32, "0");
}

/** The treasurer's browser. */
export class Treasurer {
  readonly at: ChromiumPhone;
  private readonly folder: string;

  constructor(at: ChromiumPhone, folder: string) {
    [this.at, this.folder] = [at, folder];
  }

  /** Gives what a camera reads from each QR code of the sheet, as it is printed at 192 dpi. */
  private async readSheet(name: string): Promise<string[]> {
    const { page } = this.at;
    await page.waitForSelector(".sheet .qr");
    await this.at.inspect(name);
    if (process.env.PICTURES) await page.pdf({ path: join(process.env.PICTURES, `${name}.pdf`), format: "A4" });
    const [links, path, size] = [[] as string[], join(this.folder, "code.png"), page.viewportSize() ?? assert.fail()];
    await Promise.all([page.emulateMedia({ media: "print" }), page.setViewportSize({ width: 718, height: 1047 })]);
    for (const code of await page.locator(".sheet .qr").all()) {
      await code.screenshot({ path });
      links.push(execFileSync("zbarimg", ["--quiet", "--raw", "--nodbus", "-Sdisable", "-Sqrcode.enable", path], { encoding: "utf8" }).trim());
    }
    await Promise.all([page.emulateMedia({ media: null }), page.setViewportSize(size)]);
    return links;
  }

  async printCards(pages = 1): Promise<Card[]> {
    await this.at.press("Print blank cards");
    await this.at.type("Pages", `${pages}`);
    await this.at.inspect("blank");
    await this.at.press("Make the cards");
    const links = await this.readSheet("cards");
    const [codes, words, pins] = await Promise.all(["code", "ol", ".pin b"].map((part) => this.at.page.locator(`.printed-card ${part}`).allInnerTexts()));
    await this.at.press("Close");
    return codes.map((code, index) => ({ code, pin: pins[index], words: words[index].split(/\s+/).join(" "), publicLink: links[2 * index], secretLink: links[2 * index + 1] }));
  }

  /** Taps these buttons, and fills in a form by its labels. A value of null is a choice to tap. */
  async ask(path: string[], typed: Record<string, string | null> = {}, screen?: string): Promise<void> {
    for (const name of path) await this.at.press(name);
    for (const [label, text] of Object.entries(typed)) await (text === null ? this.at.press(label) : this.at.type(label, text));
    if (screen && Object.keys(typed).length > 0) await this.at.inspect(`${screen}-form`);
    if (Object.keys(typed).length > 0) await this.at.press("Continue");
  }

  /** Reads what an order will do, and agrees with two quick taps. */
  async agree(said: RegExp, screen?: string): Promise<void> {
    await this.at.sees(new RegExp(`Is this right.*${said.source}.*Yes, do it`, "s"), screen);
    await this.at.press("Yes, do it", 2);
    await this.at.sees(/It is final/, screen && `${screen}-done`);
  }

  /** Does all that, from the desk's first screen and back to it. */
  async order(path: string[], typed: Record<string, string | null>, said: RegExp, screen?: string): Promise<void> {
    await this.ask(path, typed, screen);
    await this.agree(said, screen);
    await this.at.press("Close");
  }

  async add(name: string, card: Card, cash: string): Promise<void> {
    await this.ask(["Add a member"], { Name: name, "The card's public code": card.code.toUpperCase() }, "add");
    await this.agree(/becomes a member/, "add");
    await this.order([`Top up ${name}`], { "Cash that you get": cash }, /into the cash box/, "top-up");
  }

  async openBar(card: Card): Promise<void> {
    await this.order(["Bar and prices", "Give the bar a card"], { "The card's public code": card.publicLink }, /gets the takings/, "bar");
    for (const [Drink, Price] of [["Beer", "2,50"], ["Cola", "1.5"]]) await this.order(["Bar and prices", "Add a drink"], { Drink, Price }, /Print its new sign/, "price");
  }

  /** Gives the links of Beer and Cola. */
  async printSigns(): Promise<string[]> {
    await this.at.press("Bar and prices");
    await this.at.sees(/Print the signs/, "prices");
    await this.at.press("Print the signs");
    const links = await this.readSheet("signs");
    await this.at.press("Close");
    return links;
  }

  async unlock(link: string): Promise<void> {
    await this.at.open(link);
    await this.at.type("Password", password);
    await this.at.inspect("locked");
    await this.at.press("Unlock");
  }
}

export class CardClub {
  readonly founder = new Founder();
  treasurer!: Treasurer;
  /** Of the members, who are on another host. */
  browser!: Browser;
  private deskBrowser!: Browser;
  private readonly phones: Phone[] = [];
  private days = 0;
  private hasMovingClock = false;

  /** With plain http, the desk is on the club's machine. With https, it is on a phone, too. */
  static async found(context: { after: (end: () => unknown) => void }, kind: "http" | "https" | "moving clock"): Promise<CardClub> {
    const club = new CardClub();
    const { founder } = club;
    const { browser, host } = await browserOnOtherHost();
    context.after(() => Promise.all([browser.close(), founder.end()]));
    [club.browser, club.deskBrowser] = [browser, kind === "https" ? browser : await openBrowser()];
    context.after(() => club.deskBrowser.close());
    if (kind === "moving clock") club.letClockMove();
    founder.port = await freePort();
    const url = kind === "https" ? `https://${host}:${await freePort()}` : `http://${host}:${founder.port}`;
    if (kind === "https") {
      const caddy = startCaddy({ folder: founder.folder, server: `http://127.0.0.1:${founder.port}` }, new URL(url).host);
      context.after(() => caddy.kill("SIGKILL"));
      // The node tries its own address, so it must trust this Caddy.
      const authority = (founder.place.env.SSL_CERT_FILE = join(founder.folder, ".local/share/caddy/pki/authorities/local/root.crt"));
      await eventually(() => access(authority));
    }
    await founder.runClub([...commandOfManual("club chess", "start-network"), "--name", "Chess Club", "--unit", "Pawn"], kind === "https" ? "127.0.0.1" : "0.0.0.0", "--wallets-url", url);
    club.treasurer = await club.newDesk("desk");
    const { at } = club.treasurer;
    await eventually(() => at.open(founder.desk));
    await at.type("Your seed phrase", /^(\w+ ){11}\w+$/m.exec(founder.printed)?.[0] ?? assert.fail(founder.printed));
    await at.inspect("start");
    await at.choosePassword("Open the desk");
    await at.sees(/The club's machine is well.*Print blank cards: one for each/s, "empty");
    return club;
  }

  private letClockMove(): void {
    this.hasMovingClock = true;
    this.pass(0);
    const LD_PRELOAD = execFileSync("faketime", ["-m", "-f", "+0", "printenv", "LD_PRELOAD"], { encoding: "utf8" }).trim();
    Object.assign(this.founder.place.env, { LD_PRELOAD, FAKETIME_TIMESTAMP_FILE: join(this.founder.folder, "clock"), FAKETIME_NO_CACHE: "1", FAKETIME_DONT_FAKE_MONOTONIC: "1" });
  }

  /** Moves the clock of the node, and that of each page that is opened from now on. Gives the new day. */
  pass(days: number): string {
    writeFileSync(join(this.founder.folder, "clock"), `+${(this.days += days)}d\n`);
    return new Date(Date.now() + this.days * 86_400_000).toISOString().slice(0, 10);
  }

  private async phoneIn(browser: Browser, name: string, options: BrowserContextOptions): Promise<ChromiumPhone> {
    // Chromium takes no service worker from a certificate that it only ignores. installed.test.ts has one.
    const context = await browser.newContext({ ...phoneSize, ignoreHTTPSErrors: true, serviceWorkers: "block", ...options });
    // Playwright's own clock does not reach a worker.
    if (this.hasMovingClock) {
      await context.route(/(wallet|worker)\.js/, async (route) => {
        const response = await route.fetch();
        const now = `Real.now() + ${this.days * 86_400_000}`;
        const clock = `{ const Real = Date; globalThis.Date = class extends Real { constructor(...given) { super(...(given.length ? given : [${now}])); } static now() { return ${now}; } }; }`;
        await route.fulfill({ response, body: `${clock}\n${await response.text()}` });
      });
    }
    const phone = await ChromiumPhone.inTab(context, name);
    phone.unit = "Pawn";
    this.phones.push(phone);
    return phone;
  }

  readonly phone = (name: string, options = {}): Promise<ChromiumPhone> => this.phoneIn(this.browser, name, options).then(this.prepare);
  readonly newDesk = async (name: string, options = {}): Promise<Treasurer> => new Treasurer(await this.phoneIn(this.deskBrowser, name, options).then(this.prepare), this.founder.folder);

  /** Lets axe check each screen that a test names, once, light and dark. */
  private readonly prepare = (phone: ChromiumPhone): ChromiumPhone => {
    const seen = new Set<string>();
    const { inspect, page } = phone;
    phone.inspect = async (screen) => {
      if (!this.hasMovingClock || seen.has(screen)) return;
      seen.add(screen);
      for (const colorScheme of ["dark", "light"] as const) {
        await page.emulateMedia({ colorScheme });
        await page.waitForSelector(`html[data-theme=${colorScheme}]`);
        assert.deepEqual(await violationsIn(page), [], `${screen}, ${colorScheme}`);
        assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${screen} is too wide`);
        await inspect(`${screen}-${colorScheme}`);
      }
    };
    return phone;
  };

  assertNoErrors(): void {
    assert.deepEqual(this.phones.flatMap(({ tab }) => tab.errors), []);
  }
}

/** Gives what a page stores, as text. */
export function storedBy({ tab }: Phone): Promise<string> {
  return tab.evaluate(async () => {
    const result = <Value>(request: IDBRequest<Value>): Promise<Value> => new Promise((done) => (request.onsuccess = () => done(request.result)));
    const database = await result(indexedDB.open("bezant-wallet"));
    const records: unknown = await result(database.transaction("wallets").objectStore("wallets").getAll());
    database.close();
    const spelt = (_: string, value: unknown): unknown =>
      value instanceof Uint8Array ? [Array.from(value, (byte) => byte.toString(16).padStart(2, "0")).join(""), new TextDecoder().decode(value)] : value;
    return JSON.stringify([records, { ...localStorage }, { ...sessionStorage }, history.state], spelt);
  });
}

/** Scans a card that this phone does not have yet. */
export async function scanNewCard(phone: Phone, { secretLink, pin }: Card): Promise<void> {
  await phone.open(secretLink);
  await phone.type("PIN", pin);
  await phone.inspect("pin");
  await phone.press("Open the card");
  await eventually(async () => assert.doesNotMatch(await phone.text(), /Type the PIN/));
}

/** Scans a sign, and taps once. Nothing can be typed there, and no address or warning is shown. */
export async function buy(guest: Phone, sign: string, price: string, screen?: string): Promise<void> {
  await guest.open(sign);
  await guest.sees(new RegExp(`^The bar.*✓ Chess Club.*Pay ${price} Pawn`, "s"), screen);
  assert.deepEqual(await guest.tab.evaluate(() => Array.from(document.querySelectorAll("input, code, .warning"), (each) => each.outerHTML)), []);
  await guest.press("Pay ");
  await guest.sees(new RegExp(`✓ ${price}\\s`), screen && `${screen}-paid`);
}

/** A new club gets a member and a bar. Her first drink takes two scans, her PIN and a tap, and the next a scan and a tap. */
export async function firstDrinks({ treasurer }: CardClub, mia: Phone, bar: Phone): Promise<{ cards: Card[]; signs: string[] }> {
  const cards = await treasurer.printCards();
  await treasurer.add("Mia", cards[0], "20");
  await treasurer.openBar(cards[1]);
  const signs = await treasurer.printSigns();
  mia.unit = "Pawn";
  await scanNewCard(bar, cards[1]);
  await scanNewCard(mia, cards[0]);
  await mia.seesBalance("20.00", "card");
  await buy(mia, signs[0], "2.50", "sign");
  await buy(mia, signs[1], "1.50");
  await bar.sees(/^The bar.*4\.00 Pawn in 2 payments.*Cola\s+✓ 1\.50.*Beer\s+✓ 2\.50/s, "till");
  assert.deepEqual([...mia.tab.errors, ...bar.tab.errors], []);
  return { cards, signs };
}
