// SPDX-License-Identifier: Apache-2.0
// Every screen in the pseudo-language on a small phone. A change of language loses nothing, and changes no amount.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import type { Entry, View } from "#messages/wallet";
import { filled, type Values } from "../../src/language/language";
import type { FromWorker, Standing } from "../../src/wallet/requests";
import { eventually } from "../browser/visit";
import { cutOffIn, englishIn, pseudoTag, pseudoText } from "../pseudo_language";
import { Club } from "./bar";
import { ChromiumPhone, password } from "./phone";

interface Watched {
  standing: Standing & { kind: "open" };
  /** Ends the worker, and tells the page this in its place. */
  pretend: (message: FromWorker) => void;
}

/** Runs before the page, and makes its window `Watched`. */
function watchWorker(): void {
  window.Worker = class extends Worker {
    constructor(url: string | URL) {
      super(url);
      this.addEventListener("message", ({ data }: MessageEvent<FromWorker>) => "standing" in data && Object.assign(window, data));
      Object.assign(window, { pretend: (data: FromWorker) => void (this.terminate(), this.onmessage?.(new MessageEvent("message", { data }))) });
    }
  };
}

/** The states that other tests reach with lying servers and long chains. */
function rareView(view: View): View {
  const waiting = { status: "waiting", state: "not_sent", canAbandon: true } as const;
  const changes: Partial<Entry>[] = [
    { isReward: true, time: 1e9, confirmations: 3, weighedConfirmations: 1 }, { address: "" }, { status: "lost", state: "failed" }, { status: "abandoned", state: "abandoned" },
    waiting, { ...waiting, isUndone: true }, { ...waiting, canAbandon: false }, { ...waiting, state: "on_its_way", canAbandon: false },
  ];
  const plain = { ...view.history[0], name: "", note: "", isFinal: false };
  const states = ["open", "paid_in_part", "paid", "paid_more_than_once"] as const;
  return {
    ...view,
    state: "catching_up",
    progress: { start: 1000, checked: 2000, scanned: 1000, target: 30_000 },
    balance: { own: "1234567.12345678", incoming: "1.00", immature: "50.00" },
    servers: [true, true, false].map((isSynced, index) => ({ url: `${index}`, isSynced })),
    history: changes.flatMap((change, index) => [true, false].map((isOutgoing) => ({ ...plain, ...change, isOutgoing, id: `${index}${isOutgoing}` }))),
    requests: states.map((state) => ({ ...view.requests[0], kind: "once", state, address: state, waiting: "1.00" })),
    failures: [{ ...plain, status: "lost", state: "failed" }],
    hasOlder: true,
    proof: "00",
  };
}

void test("the wallet speaks its owner's language", async (context) => {
  const club = await Club.start(context, "signed");
  const { founder } = club;
  const phoneIn = async (locale: string): Promise<ChromiumPhone> =>
    ChromiumPhone.inTab(await club.browser.newContext({ viewport: { width: 320, height: 568 }, locale }), locale);
  const mia = await phoneIn(pseudoTag);
  const { page } = mia;
  await page.addInitScript(watchWorker);
  const bill = `${founder.invitation}&to=${await founder.address()}&amount=1.234&note=Tea&name=Ada`;

  const said = (id: string, values: Values = {}): string => filled(pseudoText(id), values);
  const field = (name: string): ReturnType<typeof page.locator> => page.locator(`[name="${name}"]`);
  const submit = async (typed: Record<string, string>): Promise<void> => {
    for (const [name, text] of Object.entries(typed)) await field(name).fill(text);
    await page.locator("form button").first().click();
  };
  const judge = async (screen: string): Promise<void> => {
    await page.evaluate(() => document.querySelectorAll("details").forEach((each) => (each.open = true)));
    await mia.inspect(screen.replace(/\W+/g, "-"));
    assert.deepEqual({ screen, english: await englishIn(page, ["chess-club", "http"]), cut: await cutOffIn(page) }, { screen, english: [], cut: [] });
  };
  const sees = (id: string): Promise<void> => page.getByText(said(id)).first().waitFor().then(() => judge(id));
  const seesAlert = (screen: string): Promise<void> => page.getByRole("alert").first().waitFor().then(() => judge(screen));
  const press = async (...ids: string[]): Promise<void> => {
    for (const id of ids) await page.getByRole("button", { name: said(id), exact: true }).click().then(() => judge(`after ${id}`));
  };
  /** Does what the menu does, also on a screen without one. */
  const reloadIn = async (tag: string): Promise<void> => {
    await page.evaluate((chosen) => history.replaceState(history.state, "", `${location.hash}&lang=${chosen}`), tag);
    await page.reload();
    await page.waitForSelector(`html[lang=${tag}]`);
  };

  await context.test("the browser chooses, the menu but no payee overrides it, and the request stays", async () => {
    const ana = await phoneIn("es-AR");
    for (const [link, tag] of [[bill, "es"], [`${bill}&lang=de`, "es"]]) {
      await ana.open(link);
      await ana.sees(/1,2340 BZT/, tag);
      assert.equal(await ana.page.getAttribute("html", "lang"), tag);
    }
    await ana.chooseLanguage("zh");
    await ana.sees(/1\.2340 BZT/, "zh");
    await ana.chooseLanguage("en");
    await ana.sees(/pay 1\.2340 BZT for “Tea”/);
    assert.equal(ana.page.url(), bill);
  });

  await context.test("a voucher and the English words outlast a change", async () => {
    await page.route("**/former", (route) => route.fulfill({ body: founder.server }), { times: 1 });
    await mia.open(bill);
    await sees("Get my money with my seed phrase");
    await press("Copy the link", "Restore from seed phrase");
    await submit({ words: "abandon ".repeat(12), password, again: password });
    await seesAlert("wrong words");
    writeFileSync(join(founder.folder, "list.csv"), "name,amount\nMia,20\n");
    const [{ link }] = JSON.parse(await founder.run(["wallet", "vouchers", "list.csv", "--wallet", "ada.bzw", "--json", "--password-file", "password"])) as { link: string }[];
    await mia.open(link);
    await sees("Create a wallet");
    await mia.chooseLanguage("de");
    await page.click("button.primary");
    await submit({ password, again: password });
    await page.waitForSelector(".words");
    await mia.inspect("de-words");
    const words = await page.locator(".words li").allTextContents();
    assert.match(words.join(" "), /^[a-z]+( [a-z]+){11}$/);
    await reloadIn(pseudoTag);
    await submit({ password: "wrong" });
    await seesAlert("wrong password");
    await submit({ password });
    await sees("I have written them down");
    assert.deepEqual(await page.locator(".words li").allTextContents(), words);
    await press("I have written them down");
    const places = await page.locator("input").evaluateAll((all) => all.map((each) => Number(each.getAttribute("name"))));
    await submit(Object.fromEntries(places.map((place) => [place, "bezant"])));
    await seesAlert("wrong word");
    await submit(Object.fromEntries(places.map((place) => [place, words[place]])));
    await mia.sees(new RegExp(`20\\.00 BZT.*${said("Voucher")}\\s+\\+20\\.00`, "s"));
    await mia.open(link);
    await seesAlert("used voucher");
  });

  await context.test("an order keeps its amount, and is paid once", async () => {
    await mia.open(`${founder.invitation}&lang=de`);
    await page.locator(".pair button").nth(-2).click();
    await field("to").fill(`${bill}&kind=standing`);
    await eventually(async () => assert.equal(await field("amount").inputValue(), "1,2340"));
    await submit({});
    await mia.sees(/1,2340 BZT.*0,0000\d+ BZT/s, "de-confirm");
    await reloadIn("zh");
    await mia.sees(/1\.2340 BZT.*0\.0000\d+ BZT/s, "zh-confirm");
    await reloadIn(pseudoTag);
    await sees("Fee");
    await submit({ password });
    await sees("final");
    await reloadIn("en");
    await mia.sees(/^Already paid.*−1\.2340\s/s);
    await page.goto(`${page.url()}&lang=${pseudoTag}`);
    await sees("Settings");
    await page.goBack();
    await sees("Already paid");
    await mia.open(`${bill}&kind=once`);
    await sees("Pay again?");
    await press("Pay the same once more");
    await sees("Fee");
    await mia.open(`${founder.invitation}&to=${await founder.address()}&amount=99&name=Ada`);
    await seesAlert("too little");
    await press("Close", "Pay", "Close");
    assert.deepEqual(await page.locator(".entry .amount").allTextContents(), ["−1.2340", "+20.00"]);
  });

  await context.test("a German request asks what 1.500 means, and its link has a plain amount and no language", async () => {
    await press("Receive");
    await reloadIn("de");
    await submit({ amount: "1.500" });
    await mia.sees(/1,50 BZT\s+1500 BZT/, "de-readings");
    await mia.press("1,50 BZT");
    await field("standing").check();
    await submit({});
    const link = await page.locator(".copyable input").first().inputValue();
    assert.deepEqual(link.match(/(amount|lang)=[^&]*/g), ["amount=1.50"]);
    await founder.pay(link);
    await mia.sees(/✓ 1,50/, "de-till");
    await reloadIn(pseudoTag);
    await sees("Scan to pay");
    await press("Close");
  });

  await context.test("the settings are translated", async () => {
    await press("Settings", "Invite a friend", "Copy the invitation", "Close", "Settings", "Pay with one tap");
    await submit({ amount: "2,000", password });
    await seesAlert("two readings");
    await submit({ amount: "2" });
    await press("Settings", "Pay with one tap", "Close", "Settings", "Show my seed phrase", "I forgot my password", "I have lost the seed phrase, too", "Close");
    await page.evaluate(() => history.replaceState({ name: "scan" }, ""));
    await page.reload();
    await seesAlert("no camera");
  });

  await context.test("failures and rare states are translated", async () => {
    await page.route("**/wallet.wasm*", (route) => route.abort(), { times: 1 });
    await mia.open(founder.invitation);
    await seesAlert("no module");
    await mia.open(founder.invitation);
    await sees("✓ up to date");
    await founder.end();
    await seesAlert("silent server");
    const standing = await page.evaluate(() => (window as unknown as Watched).standing);
    const pretend = (message: FromWorker): Promise<void> => page.evaluate((data) => (window as unknown as Watched).pretend(data), message);
    const view = rareView(standing.view);
    await pretend({ standing: { ...standing, view } });
    await press("Settings", "Close", "Receive", "Your requests", "Close");
    await pretend({ standing: { ...standing, view: { ...view, handover: { signers: ["ab".repeat(32)], undone: view.history.slice(0, 2) } } } });
    await sees("New signers?");
    await pretend({ standing: { kind: "none" } });
    await press("Create a wallet");
    await submit({ password, again: "another" });
    await pretend({ isStalled: true });
    await seesAlert("stalled");
  });
  assert.deepEqual(mia.tab.errors, []);
});
