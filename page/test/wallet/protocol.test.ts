// SPDX-License-Identifier: Apache-2.0
// The wallet's module gets each request, without a browser. All answers must have the generated types.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { test, type TestContext } from "node:test";
import type { DeskOrder } from "#messages/desk";
import type { Entry, Outgoing, Paid, View } from "#messages/wallet";
import { ProgramError } from "../../src/channel/channel";
import type { ModuleName } from "../../src/wallet/requests";
import { Module, randomHex, toHex } from "../../src/wallet/worker/module";
import { post } from "../../src/wallet/worker/post";
import { eventually } from "../browser/visit";
import "../browser_globals";
import { assertTypes } from "../truth/shapes";
import { Founder } from "./founder";
import type { LooseModule } from "./loose_module";

/** The compiler demands a member for each request, state and status, and the test that each has occurred. */
const answers: Record<ModuleName, unknown[]> = {
  link: [], network: [], create: [], restore: [], unlock: [], words: [], turn: [], failed: [], wake: [],
  view: [], addServer: [], removeServer: [], acknowledgeServers: [], invite: [], receive: [], payee: [], quote: [], pay: [], abandon: [],
  checkLink: [], consider: [], accept: [], amount: [], payable: [], picture: [], statement: [], seed: [], redeem: [], redeemed: [],
  refund: [], withdraw: [], voucher: [], card: [], blankCard: [], otherCard: [], clubPayee: [], desk: [], deskStep: [], cashOut: [], report: [], journal: [],
  challenge: [], unlockCard: [], sealText: [], readSheet: [], club: [],
};
const conditions: Record<View["state"] | Entry["status"], true> = {
  up_to_date: true, unsure: true, catching_up: true, scanning: true, confirmed: true, waiting: true, lost: true, abandoned: true,
};
const password = "a password";

/** Counts the wallets that the module has loaded, so that none gets a reply for an earlier one. */
let loads = (): number => 0;

/** Passes the module's requests to its server until it has no question, and its view is as wanted. */
function syncUntil(module: LooseModule, isWanted: (view: View) => boolean): Promise<void> {
  const pass = async (request: Outgoing, load = loads()): Promise<void> => {
    const reply = await post(request);
    if (load !== loads()) return;
    if (typeof reply === "string") module.ask("failed", { number: request.number, why: reply });
    else module.takeReply(request.number, reply);
  };
  return eventually(async () => {
    for (let hasAsked = true; hasAsked; ) {
      const { requests } = module.ask("turn");
      module.ask("view", { entries: 30 });
      for (const request of requests.filter(({ isWaiting }) => isWaiting)) void pass(request);
      hasAsked = (await Promise.all(requests.filter(({ isWaiting }) => !isWaiting).map((request) => pass(request)))).length > 0;
    }
    const view = module.ask("view", { entries: 30 });
    assert.ok(isWanted(view), JSON.stringify(view));
  });
}

function pay(module: LooseModule, address: string, amount: string): Paid {
  const order = { address, amount, note: "Tea", kind: "", key: amount, mayRepeat: false };
  const paid = module.ask("pay", { ...module.ask("quote", order), ...order, password });
  assert.ok("paid" in module.ask("quote", order));
  module.ask("quote", { ...order, key: "other" });
  module.ask("view", { entries: 1 });
  return paid;
}

async function isUsed(module: LooseModule, link: string): Promise<boolean> {
  const network = await joiningBy(module, link);
  let step = module.ask("voucher", network);
  while (step.body) step = module.ask("voucher", { ...network, last: toHex((await post({ ...module.ask("link", { link }), ...step })) as Uint8Array) });
  return step.isUsed;
}

async function redeemVoucher(module: LooseModule, founder: Founder): Promise<void> {
  writeFileSync(`${founder.folder}/list.csv`, "name,amount\nMia,5\n");
  const [voucher] = JSON.parse(await founder.run(["wallet", "vouchers", "list.csv", "--wallet", "ada.bzw", "--json", "--password-file", "password"])) as { link: string }[];
  await syncUntil(module, ({ state }) => state === "up_to_date");
  assert.equal(await isUsed(module, voucher.link), false);
  module.ask("redeemed", { replies: [toHex((await post(module.ask("redeem", { ...voucher, isMeant: true })[0])) as Uint8Array)] });
  await syncUntil(module, ({ state, balance }) => state === "up_to_date" && balance.own === "5.00");
  assert.equal(await isUsed(module, voucher.link), true);
  const order = { address: await founder.address(), amount: "2", fee: "0.01", limit: "2", seed: module.ask("seed", { password }) };
  assert.throws(() => module.ask("pay", order), /above your limit/);
  for (const name of ["amount", "payable", "picture", "statement"] as const) module.ask(name, { ...order, text: "1,000" });

  // A note makes no payment a voucher.
  await founder.pay(module.ask("receive", { amount: "1", note: "Voucher", key: "1" }).fragment);
  await syncUntil(module, ({ history }) => history.length === 2 && history.every(({ isFinal }) => isFinal));
  assert.deepEqual(module.ask("view", { entries: 2 }).history.map(({ isVoucher }) => isVoucher), [false, true]);
}

/** A server forces a handover, and the owner of a new wallet accepts it. */
async function acceptHandover(module: LooseModule, founder: Founder): Promise<void> {
  await founder.createSigned();
  await founder.serve("127.0.0.1", "--wallet", "ada.bzw", "--sign", "ada.key");
  module.load();
  module.ask("create", { ...(await joiningBy(module, founder.invitation)), entropy: randomHex(16) });
  await redeemVoucher(module, founder);
  assert.equal(module.ask("checkLink", { link: founder.invitation }), null);
  // Only a synced wallet warns, and this one hears of a forced handover at once.
  assert.ok(module.ask("checkLink", { link: `${founder.invitation}&epoch=${"f".repeat(32)}` }));
  const link = await founder.force("--signer", "ada.key");
  module.ask("consider", { link });
  await syncUntil(module, ({ handover }) => handover !== null);
  module.ask("accept", { undone: 0 });
}

/** A bar sells twice while its clock and the signer's differ by a day, and gives one sale back. */
async function sellAndRefund(module: LooseModule, founder: Founder, context: TestContext): Promise<void> {
  await founder.runClub(["club", "chess", "--name", "Chess Club", "--unit", "Pawn"]);
  module.load();
  module.ask("create", { ...(await joiningBy(module, founder.invitation)), entropy: randomHex(16) });
  await syncUntil(module, ({ state }) => state === "up_to_date");
  module.ask("withdraw", module.ask("receive", { amount: "9", note: "Bill", key: "1" }));
  const { fragment } = module.ask("receive", { amount: "2", note: "Beer", isStanding: true });
  const sell = async (count: number): Promise<void> => {
    await founder.pay(fragment);
    await syncUntil(module, ({ till }) => till.sales.filter(({ isFinal }) => isFinal).length === count);
  };
  await sell(1);
  const [now, day] = [Date.now.bind(Date), 86_400];
  const clock = context.mock.method(Date, "now", () => now() + 1000 * day);
  await syncUntil(module, ({ state }) => state === "up_to_date");
  await sell(2);
  const noon = 17 * 3600 - (Math.floor(Date.now() / 1000) % day);
  const view = (): View => module.ask("view", { entries: 30, zone: "Test", zoneChanges: [[0, noon]] });
  const { till, requests } = view();
  assert.deepEqual([till.today, till.yesterday], [{ count: 1, sum: "2.00" }, { count: 1, sum: "2.00" }]);
  assert.ok(Math.abs(till.clockErrorMinutes - day / 60) < 5);
  assert.equal(requests.find(({ note }) => note === "Bill")?.state, "withdrawn");

  assert.deepEqual(module.ask("refund", till.sales[0]), { needsPassword: true });
  for (const typed of [password, password, ""]) assert.deepEqual(module.ask("refund", { ...till.sales[0], password: typed }), { needsPassword: false });
  await syncUntil(module, ({ history }) => history.length === 3 && history.every(({ isFinal }) => isFinal));
  assert.deepEqual([view().balance.own, view().till.today.count], ["2.00", 0]);
  clock.mock.restore();

  // The names under which one payee was paid outlast a reload.
  const order = { address: await founder.address("chess/wallet.bzw"), amount: "0.50", note: "", kind: "", mayRepeat: true, password };
  for (const claimedName of ["Treasurer", "The bar"]) {
    const named = { ...order, key: claimedName, claimedName };
    module.ask("pay", { ...module.ask("quote", named), ...named });
    await syncUntil(module, ({ history }) => history.every(({ isFinal }) => isFinal));
  }
  module.load(module.save());
  await syncUntil(module, ({ state }) => state === "up_to_date");
  const sticker = module.ask("quote", { ...order, address: module.ask("payee", { text: fragment }).address, key: "3", claimedName: "The bar" });
  assert.ok("payee" in sticker && sticker.payee.isNameTaken);
}

/** The treasurer gives a member and the bar their cards. The member buys a drink, and takes cash. */
async function useCards(module: LooseModule, founder: Founder): Promise<void> {
  await founder.runClub(["club", "chess", "--name", "Chess Club", "--unit", "Pawn"]);
  const printing = { ...(await joiningBy(module, founder.invitation)), invitation: founder.invitation, page: founder.server, entries: 30 };
  const [mia, bar] = [0, 1].map(() => module.ask("blankCard", { ...printing, entropy: randomHex(16), pin: randomHex(5) }));
  const settle = (): Promise<void> => syncUntil(module, ({ state, history, club }) => state === "up_to_date" && club?.dues !== null && history.every(({ isFinal }) => isFinal));
  module.load();
  module.ask("restore", { ...printing, words: /^(\w+ ){11}\w+$/m.exec(founder.printed)?.[0], passphrase: "" });
  const atDesk = { ...printing, seed: module.ask("seed", { password }) };
  const order = async (given: Omit<DeskOrder, "key">): Promise<void> => {
    for (const isDone of [false, true]) {
      await settle();
      assert.equal(module.ask("deskStep", { ...atDesk, ...given, key: given.kind, isAgreed: true }).isDone, isDone);
    }
  };
  await order({ kind: "add", sealedText: module.ask("sealText", { ...atDesk, text: "Mia", nonce: randomHex(24) }), code: mia.publicLink });
  const foreign = module.ask("sealText", { seed: randomHex(64), text: "Ben", nonce: randomHex(24) });
  for (const sealedText of [foreign, foreign.slice(0, 20)]) assert.throws(() => module.ask("deskStep", { ...atDesk, kind: "add", sealedText }), /another treasurer/);
  assert.deepEqual(module.ask("desk", atDesk).members.map(({ name }) => name), ["Mia"]);
  const members = module.ask("desk", atDesk).members.map(({ id }) => id);
  await order({ kind: "topUp", members, amount: "20" });
  await order({ kind: "charge", members, amount: "5", text: "May" });
  await order({ kind: "book", booking: "cash in", amount: "3", text: "Donation" });
  for (const text of ["Ben\t5", "Name\tBalance\tRate\nMia\t-2\t5"]) module.ask("readSheet", { ...atDesk, text });
  await order({ kind: "bar", text: "The bar", code: bar.address });
  await order({ kind: "price", text: "Beer", amount: "2" });
  const cashing = { ...atDesk, member: members[0], amount: "1", key: "1" };
  const [links, desk] = [[module.ask("desk", atDesk).signs[0].link, module.ask("cashOut", cashing).link], module.save()];

  module.load();
  const [card, cardOfBar] = [mia, bar].map(({ secretLink, pin }) => module.ask("unlockCard", { link: secretLink, pin }));
  module.ask("card", { ...(await joiningBy(module, mia.secretLink)), card });
  await settle();
  assert.deepEqual(["", cardOfBar].map((secret) => module.ask("otherCard", { link: bar.secretLink, card: secret })), ["locked", "bar"]);
  assert.equal(module.ask("club")?.role, "member");
  for (const text of links) {
    const bill = { ...module.ask("payee", { text }), key: text, mayRepeat: true, card };
    assert.ok(module.ask("clubPayee", bill));
    for (const total of ["0.50", "9.00"]) assert.throws(() => module.ask("pay", { ...bill, total }), /the amount has changed/);
    module.ask("pay", { ...bill, ...module.ask("quote", bill) });
    await settle();
  }
  module.load(desk);
  await settle();
  const [{ id, output }] = module.ask("cashOut", cashing).payments;
  const waiting = module.ask("desk", atDesk);
  assert.deepEqual([waiting.cashBox, waiting.awaiting.length], ["23.00", 1]);
  await order({ kind: "cashOut", members, id, output });
  assert.equal(module.ask("desk", atDesk).cashBox, "22.00");
  module.ask("report", atDesk);
  assert.match(module.ask("journal", { ...atDesk, isForHledger: true }), /cash-out, Mia/);
  module.ask("challenge", { ...atDesk, challenge: "00" });
  // Without its member, this order would withdraw everybody's dues.
  const spare: LooseModule = await module.another();
  assert.throws(() => spare.ask("deskStep", { ...atDesk, kind: "withdraw", text: "May", members: [null] }), /items of the right type/);
}

async function joiningBy(module: LooseModule, link: string): Promise<object> {
  const reply = await post(module.ask("link", { link }));
  assert.ok(typeof reply !== "string");
  return { link, reply: toHex(reply), password, salt: randomHex(16), nonce: randomHex(24) };
}

void test("the wallet's module answers each request with the members and kinds of its types", async (context) => {
  const founder = await Founder.start("127.0.0.1");
  context.after(founder.end);
  const { server, invitation: link } = founder;
  const file = fetch(`${server}/desk.wasm`);
  context.mock.method(globalThis, "fetch", () => file, { times: 1 });
  const module: LooseModule = await Module.start();
  const asked = context.mock.method(module, "ask");
  const loaded = context.mock.method(module, "load");
  loads = () => loaded.mock.callCount();
  const syncUntilOneIs = (wanted: Entry["status"]): Promise<void> =>
    syncUntil(module, ({ state, history }) => state === "up_to_date" && history.some(({ status }) => status === wanted));

  const joining = await joiningBy(module, link);
  module.ask("network", joining);
  module.ask("create", { ...joining, entropy: randomHex(16) });
  await syncUntil(module, ({ state }) => state === "up_to_date");
  const invoice = module.ask("receive", { amount: "25", note: "Welcome", isStanding: false });
  module.ask("payee", { text: invoice.fragment });
  await founder.pay(invoice.fragment);
  await syncUntilOneIs("confirmed");

  // A payment that is never sent is given up in one copy of the wallet. In another it is lost, because a third spends its coin.
  const [before, address] = [module.save(), await founder.address()];
  const { paid } = pay(module, address, "1");
  const unsent = module.save();
  module.ask("abandon", { id: paid.id });
  await syncUntilOneIs("abandoned");
  module.load(before);
  await syncUntilOneIs("confirmed");
  pay(module, address, "2");
  await syncUntil(module, ({ state, history }) => state === "up_to_date" && history.every(({ status }) => status === "confirmed"));
  module.ask("quote", { address, amount: "2", note: "", mayRepeat: true });
  module.load(unsent);
  await syncUntilOneIs("lost");

  const { words } = module.ask("words", { password });
  module.load();
  module.ask("restore", { ...joining, words, passphrase: "" });
  await syncUntilOneIs("confirmed");
  module.ask("unlock", { password });
  assert.throws(() => module.ask("unlock", { password: "wrong" }), ProgramError);
  module.ask("addServer", { link: module.ask("invite", { server: `${server}/nowhere` }) });
  module.ask("removeServer", { url: server });
  assert.throws(() => module.ask("removeServer", { url: `${server}/nowhere` }), /cannot work without a server/);
  module.ask("acknowledgeServers");
  module.ask("wake");
  await syncUntil(module, ({ problems }) => problems.length > 0);
  const signer = new Founder();
  context.after(() => signer.end());
  await acceptHandover(module, signer);
  const club = new Founder();
  context.after(() => club.end());
  await sellAndRefund(module, club, context);
  const cards = new Founder();
  context.after(() => cards.end());
  await useCards(module, cards);

  const failures: unknown[] = [];
  for (const { arguments: [name], result, error } of asked.mock.calls) {
    if (error instanceof ProgramError) failures.push(error.failure);
    else answers[name].push(result);
  }
  const seen = (answers.view as View[]).flatMap(({ state, history }) => [state, ...history.map(({ status }) => status)]);
  assert.deepEqual(new Set(seen), new Set(Object.keys(conditions)));
  assertTypes("src/wallet/requests", Object.fromEntries(Object.entries(answers).map(([name, all]) => [`ModuleAnswer<"${name}">`, all])));
  assertTypes("build/messages/run", { Failure: failures });
});
