// SPDX-License-Identifier: Apache-2.0
// Three months of a club with its own money and four machines, by the commands of docs/start-network.md and docs/club-commands.md.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { violationsIn } from "../axe";
import { eventually, openBrowser } from "../browser/visit";
import { statementOf } from "../samples/samples";
import { commandOfManual } from "../wallet/bar";
import { Founder } from "../wallet/founder";
import { ChromiumPhone, password, phoneSize } from "../wallet/phone";
import { assertRecount } from "./recount";

const prices = { Beer: 1.5, Cola: 1 };
type Drink = keyof typeof prices;

class Quarter {
  readonly machines = [new Founder(), new Founder(), new Founder(), new Founder()];
  readonly ada = this.machines[0];
  readonly phones = new Map<string, ChromiumPhone>();
  /** What each phone must have, by the test's own count. */
  readonly balances = new Map<string, number>();
  readonly codes = { Beer: "", Cola: "" };
  readonly till = { count: 0, sum: 0 };
  newPhone!: (name: string) => Promise<ChromiumPhone>;

  async found(context: TestContext): Promise<void> {
    const browser = await openBrowser();
    context.after(() => Promise.all([browser.close(), ...this.machines.map((each) => each.end())]));
    this.newPhone = async (name) => {
      const phone = await ChromiumPhone.inTab(await browser.newContext(phoneSize), name);
      const { inspect } = phone;
      phone.inspect = async (screen) => (assert.deepEqual(await violationsIn(phone.page), [], screen), inspect(screen));
      phone.unit = "Pawn";
      this.phones.set(name, phone);
      return phone;
    };
    await this.ada.runClub([...commandOfManual("club chess", "start-network"), "--name", "Chess Club", "--unit", "Pawn"]);
    const keys = [];
    for (const machine of this.machines.slice(1)) {
      await machine.runClub(commandOfManual("club chess --join", "signed").map((word) => word.replace("INVITATION", this.ada.invitation)));
      keys.push((await machine.run(["signers", "key", "chess/signer.key"])).trim());
    }
    await eventually(async () => assert.match(await this.ada.run(["status"]), /other nodes +3/));
    await this.ada.run(["signers", "add", ...keys, "--yes"]);
    await this.isWell();
  }

  readonly isWell = (): Promise<void> =>
    eventually(async () => assert.match(await this.ada.run(["status"]), /^All is well.*4 of 4 answer; 1 more may fail/s));

  /** Runs the manual's command that begins with these words, for a month. */
  type(beginning: string, month = "May", ...flags: string[]): Promise<string> {
    return this.ada.run([...commandOfManual(beginning).map((word) => (word === "May" ? month : word)), ...flags, "--password-file", "password"]);
  }

  /** Runs such a command, and gives the links on its sheet by the members' names. */
  async print(beginning: string, sheet: string, month?: string): Promise<(name: string) => string> {
    const printed = JSON.parse(await this.type(beginning, month, "--json")) as { link: string }[];
    assert.match(readFileSync(join(this.ada.folder, sheet), "utf8"), /Pawn/);
    return (name) => printed.find((each) => JSON.stringify({ ...each, link: "" }).includes(name))?.link ?? assert.fail(name);
  }

  phone = (name: string): ChromiumPhone => this.phones.get(name) ?? assert.fail(name);
  book = (name: string, amount: number): unknown => this.balances.set(name, (this.balances.get(name) ?? 0) + amount);

  async admit(all: string[], names: string[]): Promise<void> {
    writeFileSync(join(this.ada.folder, "members.csv"), `name;amount\n${all.map((name) => `${name};20,00\n`).join("")}`);
    const voucherOf = await this.print("wallet vouchers", "vouchers.html");
    for (const name of names) {
      await (await this.newPhone(name)).join(voucherOf(name));
      await this.phone(name).seesBalance("20.00");
      this.book(name, 20);
    }
    await eventually(async () => assert.doesNotMatch(await this.type("wallet members"), /has not used/));
    await this.ada.run(["wallet", "register", "--yes", "--password-file", "password"]);
  }

  /** Pays an honest link, which must not get the warning against fraud. */
  async pay(name: string, link: string, amount: number): Promise<void> {
    const phone = this.phone(name);
    await phone.open(link);
    await phone.sees(/(You have (never )?paid this address|✓ Chess Club).*Pay \d/s);
    assert.doesNotMatch(await phone.text(), /another address|Fee/);
    await phone.type("Password", password);
    await phone.press(`Pay ${amount.toFixed(2)} Pawn`);
    await phone.sees(new RegExp(`✓ ${amount.toFixed(2)}\\s`));
    await phone.press("Done");
    this.book(name, -amount);
  }

  async buy(name: string, drink: Drink, amount = prices[drink]): Promise<void> {
    await this.pay(name, this.codes[drink].replace(/amount=[\d.]+/, `amount=${amount}`), amount);
    await this.count(1, amount);
  }

  async count(sales: number, amount: number): Promise<void> {
    this.book("Bar", amount);
    [this.till.count, this.till.sum] = [this.till.count + sales, this.till.sum + amount];
    // The day's total begins anew if the test runs across 5:00.
    await eventually(async () => {
      const days = [...(await this.phone("Bar").text()).matchAll(/([\d.]+) Pawn in (\d+) payment/g)];
      const total = (part: number): number => days.reduce((sum, day) => sum + Number(day[part]), 0);
      assert.deepEqual({ count: total(2), sum: total(1) }, this.till);
    });
  }

  /** Refunds the newest sale with two quick taps. */
  async refund(name: string, drink: Drink): Promise<void> {
    await this.phone("Bar").press("Give it back");
    await this.phone("Bar").press("Yes, give", 2);
    await this.count(-1, -prices[drink]);
    this.book(name, prices[drink]);
    await this.phone(name).sees(new RegExp(`Refund for The bar: ${drink}\\s+\\+${prices[drink].toFixed(2)}`), "refunded");
  }

  async openBar(): Promise<void> {
    const bar = this.phone("Bar");
    for (const name of ["Settings", "Pay with one tap"]) await bar.press(name);
    await bar.type("Limit", "10");
    await bar.type("Password", password);
    await bar.press("Set the limit");
    for (const drink of ["Beer", "Cola"] as const) {
      for (const name of ["Receive", "A standing code"]) await bar.press(name);
      for (const [label, text] of Object.entries({ Amount: `${prices[drink]}`, Note: drink, "Your name": "The bar" })) await bar.type(label, text);
      await bar.press("Show the code");
      await bar.sees(/Scan to pay/);
      const code = await bar.scan();
      this.codes[drink] ||= code;
      assert.equal(/to=\w+/.exec(code)?.[0], /to=\w+/.exec(this.codes[drink])?.[0], "the printed signs stay right");
      if (drink === "Beer") await bar.press("Close");
    }
  }

  /** The same dues and the same table, each twice. The last member pays only after a reminder. */
  async closeMonth(month: string, names: string[]): Promise<void> {
    const duesOf = await this.print("wallet request --table", "dues.html", month);
    for (const name of names) {
      await eventually(async () => assert.match(await this.type("wallet members"), new RegExp(`^${name} .*\\n +has .*\\n +owes 5\\.00 Pawn for "Dues, ${month}`, "m")));
      if (name === "Bar") await this.ada.run(["wallet", "withdraw", duesOf(name)]);
      else await this.pay(name, duesOf(name), 5);
    }
    await this.type("wallet request --table", month);
    await eventually(async () => assert.doesNotMatch(await this.type("wallet members"), /owes/));
    writeFileSync(join(this.ada.folder, "expenses.csv"), "name;amount;note\nMia;2,50;Cake\nJon;4;Boards\n");
    // These months pass in minutes, so the same table looks like a repeat under another name.
    await this.type("wallet send --table", month, ...(month === "May" ? [] : ["--despite", "repeat"]));
    await this.type("wallet send --table", month);
    this.book("Mia", 2.5);
    this.book("Jon", 4);
    for (const name of names.filter((each) => each !== "Bar")) await this.phone(name).seesBalance((this.balances.get(name) ?? 0).toFixed(2));
  }

  /** The owner gets another phone, and types her words. */
  async replacePhone(name: string): Promise<void> {
    const { words, page } = this.phone(name);
    await page.close();
    const phone = await this.newPhone(name);
    await phone.open(this.ada.invitation);
    await phone.press("Restore from seed phrase");
    await phone.restore((phone.words = words));
    await phone.seesBalance((this.balances.get(name) ?? 0).toFixed(2));
  }
}

void test("a club with its own money lives three months", async (context) => {
  const club = new Quarter();
  await club.found(context);
  const members = ["Mia", "Jon", "Bar"];

  await context.test("May: vouchers, two drinks, a refund and a short payment", async () => {
    await club.admit(members, members);
    await club.openBar();
    for (const drink of ["Beer", "Cola", "Beer", "Cola"] as const) await club.buy("Mia", drink);
    await club.refund("Mia", "Cola");
    await club.buy("Jon", "Cola", 0.5);
    await club.phone("Bar").sees(/Cola\s+too little: the price is 1\.00\s+0\.50/, "short");
    await club.closeMonth("May", members);
  });

  await context.test("June: a new member, a top-up, and the founder's laptop off", async () => {
    members.push("Zoe");
    await club.admit(members, ["Zoe"]);
    await club.type("wallet top-up Mia");
    club.book("Mia", 10);
    await club.phone("Mia").seesBalance((club.balances.get("Mia") ?? 0).toFixed(2));
    for (const phone of club.phones.values()) await phone.sees(/Scan to pay|up to date/);
    await club.ada.end();
    await assert.rejects(club.ada.run(["status"]), /bezant club/);
    for (const name of ["Zoe", "Mia", "Jon"]) await club.buy(name, "Beer");
    await club.refund("Jon", "Beer");
    await club.ada.runClub(commandOfManual("club chess", "start-network"));
    await club.isWell();
    await club.closeMonth("June", members);
  });

  await context.test("July: a member and the bar lose their phones", async () => {
    await club.replacePhone("Mia");
    await club.replacePhone("Bar");
    await club.phone("Bar").press("Till");
    await club.count(0, 0);
    await club.phone("Bar").sees(/refunded/, "restored-till");
    await club.phone("Bar").press("Close");
    await club.openBar();
    for (const drink of ["Cola", "Beer"] as const) await club.buy("Mia", drink);
    await club.refund("Mia", "Beer");
    await club.closeMonth("July", members);
  });

  await context.test("a false sticker gets the warning", async () => {
    const { link } = JSON.parse(await club.ada.run([...commandOfManual("wallet request --standing"), "--json"])) as { link: string };
    await club.phone("Mia").open(link);
    await club.phone("Mia").sees(/This wallet knows that name at another address/, "imitated");
    await club.phone("Mia").press("Close");
  });

  await context.test("a code with another price gets no tick", async () => {
    const second = await club.newPhone("Second");
    await second.open(club.ada.invitation);
    await second.press("Restore from seed phrase");
    await second.restore(club.phone("Bar").words);
    club.phones.delete("Second");
    for (const name of ["Receive", "A standing code"]) await second.press(name);
    await second.type("Amount", "0.25");
    await second.press("Show the code");
    await second.sees(/Scan to pay/);
    await club.pay("Jon", await second.scan(), 0.25);
    await club.count(1, 0.25);
    await club.phone("Bar").sees(/not a code of this till: check the amount\s+0\.25/);
  });

  await context.test("the statements equal a recount, and all amounts have two decimals", async () => {
    await club.phone("Bar").press("Close");
    await club.phone("Bar").seesBalance((club.balances.get("Bar") ?? 0).toFixed(2), "home");
    const statements = [await club.type("wallet statement")];
    for (const phone of club.phones.values()) statements.push(await statementOf(phone));
    for (const statement of statements) assert.doesNotMatch(statement, /\.\d{3}|\.\d\b|for making a block/);
    await assertRecount(club.ada, statements, 1_000_000);
    const withMembers = [...club.balances.values()].reduce((sum, each) => sum + each);
    assert.match(await club.ada.run(["status"]), new RegExp(`members have +${withMembers.toFixed(2)} Pawn`));
    for (const phone of club.phones.values()) assert.deepEqual(phone.tab.errors, []);
  });

  await context.test("the till speaks German", async () => {
    const bar = club.phone("Bar");
    await bar.open(club.ada.invitation);
    await bar.press("Settings");
    await bar.chooseLanguage("de");
    for (const name of ["Schließen", "Kasse"]) await bar.press(name);
    await bar.sees(/erstattet.*zu wenig: Der Preis ist 1,00/s, "kasse");
  });
});
