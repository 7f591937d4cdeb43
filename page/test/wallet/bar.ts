// SPDX-License-Identifier: Apache-2.0
// A club with vouchers and a bar, as docs/club-commands.md describes it.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser } from "playwright-core";
import { violationsIn } from "../axe";
import { browserOnOtherHost } from "../class/other_host";
import { freePort } from "../free_port";
import { Founder } from "./founder";
import { ChromiumPhone, password, phoneSize, type Phone } from "./phone";

/** Gives the words after `bezant` of the command in the manual that begins so. */
export function commandOfManual(beginning: string, page = "club-commands"): string[] {
  const text = readFileSync(`../docs/${page}.md`, "utf8").replaceAll("\\\n", "");
  const inBlocks = text.split("\n").map((each) => each.replace(/^ *(\$ )?/, ""));
  const inSentences = text.match(/(?<=`)bezant [^`\n]+/g) ?? [];
  const line = [...inBlocks, ...inSentences].find((each) => each.startsWith(`bezant ${beginning}`));
  assert.ok(line, beginning);
  return Array.from(line.split(" > ")[0].matchAll(/["'](.*?)["']|\S+/g), ([word, quoted]) => quoted ?? word).slice(1);
}

export class Club {
  readonly founder: Founder;
  readonly browser: Browser;
  private readonly host: string;

  private constructor(founder: Founder, browser: Browser, host: string) {
    [this.founder, this.browser, this.host] = [founder, browser, host];
  }

  static async start(context: { after: (end: () => unknown) => void }, kind: "signed" | "mined"): Promise<Club> {
    const { browser, host } = await browserOnOtherHost();
    context.after(() => browser.close());
    const club = new Club(kind === "mined" ? await Founder.start(host, "--only-node") : new Founder(), browser, host);
    context.after(() => club.founder.end());
    if (kind === "mined") return club;
    club.founder.port = await freePort();
    await club.founder.createSigned();
    await club.serve();
    return club;
  }

  readonly serve = (): Promise<void> => this.founder.serve(this.host, "--wallet", "ada.bzw", "--sign", "ada.key");

  /** Axe checks each of its screens that a test names. */
  async phone(name: string): Promise<ChromiumPhone> {
    const phone = await ChromiumPhone.inTab(await this.browser.newContext(phoneSize), name);
    const { inspect } = phone;
    phone.inspect = async (screen) => (assert.deepEqual(await violationsIn(phone.page), [], screen), inspect(screen));
    return phone;
  }

  /** Runs the manual's command that begins with these words, and gives what it prints. */
  type(beginning: string): Promise<string> {
    return this.founder.run([...commandOfManual(beginning), "--wallet", "ada.bzw", "--password-file", "password"]);
  }

  /** Runs such a command, and gives what a camera reads from its sheet at 192 dpi, in the sheet's order. */
  async print(beginning: string, sheet: string): Promise<string[]> {
    await this.type(beginning);
    const page = await this.browser.newPage({ viewport: { width: 794, height: 1123 }, deviceScaleFactor: 2 });
    await page.emulateMedia({ media: "print" });
    await page.goto(`file://${join(this.founder.folder, sheet)}`);
    if (process.env.PICTURES) await page.screenshot({ path: join(process.env.PICTURES, `${sheet}.png`) });
    const [links, path] = [[] as string[], join(this.founder.folder, "card.png")];
    for (const card of await page.locator("section").all()) {
      await card.screenshot({ path });
      links.push(execFileSync("zbarimg", ["--quiet", "--raw", "--nodbus", "-Sdisable", "-Sqrcode.enable", path], { encoding: "utf8" }).trim());
    }
    await page.close();
    return links;
  }

  /** The first has 200 BZT, and 29 others 20. */
  async printVouchers(): Promise<string[]> {
    const others = Array.from({ length: 29 }, (_, index) => `Jürgen <b>${index};20,00\r\n`);
    writeFileSync(join(this.founder.folder, "members.csv"), `Name;Amount\r\nMia;200\r\n${others.join("")}`);
    const vouchers = await this.print("wallet vouchers", "vouchers.html");
    assert.equal(new Set(vouchers).size, 30);
    return vouchers;
  }
}

/** Both join by their vouchers, and Mia sets a limit for a hundred beers. Gives the link in the bar's code. */
export async function openBar(vouchers: string[], mia: Phone, bar: Phone): Promise<string> {
  await Promise.all([mia, bar].map((phone, index) => phone.join(vouchers[index])));
  await mia.seesBalance("200.00", "redeemed");
  await mia.press("Settings");
  await mia.sees(/Save the statement/, "settings");
  await mia.press("Pay with one tap");
  await mia.type("Limit", "151,000");
  await mia.type("Password", password);
  await mia.press("Set the limit");
  await mia.sees(/Which do you mean\?\s+151 BZT\s+151000 BZT.*can be read in two ways/s, "limit");
  await mia.press("151 BZT");
  await mia.press("Set the limit");
  await mia.seesBalance("200.00");
  await bar.seesBalance("20.00");
  await bar.press("Receive");
  for (const [label, text] of Object.entries({ Amount: "1,5", Note: "Beer", "Your name": "The bar" })) await bar.type(label, text);
  await bar.press("A standing code");
  await bar.press("Show the code");
  await bar.sees(/in 0 payments/);
  return bar.scan();
}

export async function payByPasting(phone: Phone, link: string): Promise<void> {
  await phone.press("Pay");
  await phone.type("Link or address", link);
  await phone.press("Continue");
}

/** One tap, until the bar counts the beer with this number. */
export async function drinkBeer(mia: Phone, bar: Phone, number: number): Promise<void> {
  await mia.press("Pay 1.50 BZT");
  await bar.sees(new RegExp(`BZT in ${number} payment`));
}

/** Vouchers, the limit, the bar and two beers. */
export async function firstEvening(club: Club, mia: Phone, bar: Phone): Promise<{ vouchers: string[]; code: string }> {
  const vouchers = await club.printVouchers();
  const code = await openBar(vouchers, mia, bar);
  await mia.open(code);
  await mia.sees(/“The bar”, says the link\s+You have never paid/, "claimed");
  await drinkBeer(mia, bar, 1);
  await mia.sees(/The bar\s+✓ 1\.50\s+today \d\d:\d\d:\d\d/, "receipt");
  await mia.open(code);
  await mia.sees(/The bar\s+✓ You have paid this address before/, "known");
  await drinkBeer(mia, bar, 2);
  await mia.press("Done");
  assert.deepEqual([...mia.tab.errors, ...bar.tab.errors], []);
  return { vouchers, code };
}
