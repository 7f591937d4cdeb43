// SPDX-License-Identifier: Apache-2.0
// Generated evenings of a club, with a real node and a module for each phone. Requests hang, replies get lost, phones and the node
// crash, and cards are replaced. No view may say more than the node's blocks, and in the end all money is on a present card.
import assert from "node:assert/strict";
import type { TestContext } from "node:test";
import type { Desk, DeskOrder } from "#messages/desk";
import type { Sale, View } from "#messages/wallet";
import { ProgramError } from "../../src/channel/channel";
import { Module, randomHex, toHex, type WalletFiles } from "../../src/wallet/worker/module";
import { post } from "../../src/wallet/worker/post";
import { eventually } from "../browser/visit";
import "../browser_globals";
import { Founder } from "./founder";
import type { LooseModule } from "./loose_module";

export const cents = (amount: string | number): number => Math.round(100 * Number(amount));
export const sum = (amounts: string[]): number => amounts.reduce((all, each) => all + cents(each), 0);

/** It stores what its owner does before it sends anything, as the worker does. */
export class Phone {
  readonly module: LooseModule;
  readonly card: string;
  /** The ids of its own payments, and of the failures that its owner has seen. */
  readonly made: string[] = [];
  readonly seenFailures: string[] = [];
  private stored?: WalletFiles;

  constructor(module: LooseModule, card: string) {
    [this.module, this.card] = [module, card];
  }

  readonly view = (): View => this.module.ask("view", { entries: 1000, seenFailures: this.seenFailures });
  readonly address = (): string => this.view().club?.address ?? assert.fail();
  readonly crash = (): void => this.module.load(this.stored);

  /** Sends what it wants to send now, and gives whether there was anything. */
  async send(getsReplies: boolean, server: (request: { number: number; url: string; body: string }) => Promise<Uint8Array | string> = post): Promise<boolean> {
    const requests = this.module.ask("turn").requests.filter(({ isWaiting }) => !isWaiting);
    for (const request of requests) {
      const reply = await server(request);
      if (getsReplies && typeof reply === "string") this.module.ask("failed", { number: request.number, why: reply });
      else if (getsReplies) this.module.takeReply(request.number, reply as Uint8Array);
    }
    return requests.length > 0;
  }

  sync(server?: Parameters<Phone["send"]>[1]): Promise<void> {
    return eventually(async () => {
      this.module.ask("wake");
      while (await this.send(true, server));
      assert.equal(this.view().state, "up_to_date");
      this.stored = this.module.save();
    });
  }

  /** Gives the id of the payment that a request has made, if any. */
  act(name: "pay" | "refund", request: object): string | undefined {
    const before = this.view().history.map(({ id }) => id);
    this.module.ask(name, { ...request, card: this.card });
    this.stored = this.module.save();
    const made = this.view().history.find(({ id }) => !before.includes(id))?.id;
    if (made) this.made.push(made);
    return made;
  }

  readonly pay = (payee: object): unknown => this.act("pay", { ...payee, key: randomHex(8), mayRepeat: true });
}

export class Evening {
  readonly founder = new Founder();
  readonly phones: Phone[] = [];
  /** What the node's blocks have: the ids of all payments, and the unspent coins. */
  private readonly chain = new Set<string>();
  private readonly coins = new Map<string, { value: number; address?: string }>();
  private blocks = 0;
  /** The refunds that any phone has signed, by their sales. */
  private readonly refunds: { sale: string; id: string }[] = [];
  desk!: Phone;
  private atDesk = {};
  private joining = { link: "", reply: "" };
  private sign = "";
  /** The address of each member's first card, as in an old request. */
  readonly requests: string[] = [];

  async found(context: TestContext): Promise<void> {
    const { founder } = this;
    await founder.runClub(["club", "chess", "--name", "Chess Club", "--unit", "Pawn"]);
    founder.data = "chess";
    const file = fetch(`${founder.server}/desk.wasm`);
    context.mock.method(globalThis, "fetch", () => file, { times: 1 });
    const [module, link, password] = [await Module.start(), founder.invitation, "the desk's password"];
    this.joining = { link, reply: toHex((await post(module.ask("link", { link }))) as Uint8Array) };
    module.ask("restore", { ...this.joining, words: /^(\w+ ){11}\w+$/m.exec(founder.printed)?.[0] ?? "", passphrase: "", gapLimit: 0, password, salt: randomHex(16), nonce: randomHex(24) });
    this.desk = new Phone(module, "");
    this.atDesk = { invitation: link, page: founder.server, seed: module.ask("seed", { password }) };
    await this.openBar();
    for (const text of ["Mia", "Ben", "Cy"]) {
      const code = (await this.newPhone()).address();
      await this.order({ kind: "add", text, code });
      await this.order({ kind: "topUp", members: [this.memberAt(code) ?? ""], amount: "100" });
      this.requests.push(code);
    }
  }

  async newPhone(card = randomHex(16)): Promise<Phone> {
    const phone = new Phone(await this.desk.module.another(), card);
    phone.module.ask("card", { ...this.joining, card });
    await phone.sync();
    this.phones.push(phone);
    return phone;
  }

  readonly deskView = (): Desk => this.desk.module.ask("desk", { ...this.atDesk, entries: 30 });

  async order(given: Omit<DeskOrder, "key">, key = randomHex(8)): Promise<void> {
    const request = { ...this.atDesk, ...given, key, isAgreed: true };
    do await this.settle([this.desk]);
    while (!this.desk.module.ask("deskStep", request).isDone);
  }

  private readonly memberAt = (code: string): string | undefined => this.desk.module.ask("desk", this.atDesk).members.find(({ address }) => address === code)?.id;

  private async openBar(): Promise<void> {
    const first = await this.newPhone();
    await this.newPhone(first.card);
    await this.order({ kind: "bar", text: "The bar", code: first.address() });
    await this.order({ kind: "price", text: "Beer", amount: "2" });
    this.sign = this.desk.module.ask("desk", this.atDesk).signs[0].link;
  }

  async replace(phone: Phone): Promise<void> {
    await this.settle([this.desk]);
    const member = this.memberAt(phone.address());
    if (member) await this.order({ kind: "replace", members: [member], code: (await this.newPhone()).address() });
    else if (this.desk.module.ask("desk", this.atDesk).bar?.address === phone.address()) await this.openBar();
  }

  readonly buy = (phone: Phone): unknown => phone.pay(phone.module.ask("payee", { text: this.sign }));
  readonly handIn = (phone: Phone): unknown => phone.pay({ address: phone.view().club?.treasurer, amount: phone.view().balance.own });

  refund(phone: Phone, sale: Sale | undefined): void {
    const id = sale && phone.act("refund", sale);
    if (id) this.refunds.push({ sale: sale.id, id });
  }

  move(phone: Phone): void {
    const former = phone.view().club?.former;
    if (former?.movable) phone.pay({ address: former.successor, amount: former.movable });
  }

  async crashNode(): Promise<void> {
    this.founder.signal("SIGKILL");
    await this.founder.end();
    await this.founder.runClub(["club", "chess"]);
  }

  /** Waits until the node has no pending payment, and reads its new blocks. */
  async readChain(): Promise<void> {
    const call = this.founder.call.bind(this.founder);
    await eventually(async () => assert.deepEqual(await call("getrawmempool"), []));
    for (const count = (await call("getblockcount")) as number; this.blocks <= count; this.blocks += 1) {
      const block = (await call("getblock", await call("getblockhash", this.blocks), 2)) as { tx: { txid: string; vin: { txid?: string; vout?: number }[]; vout: { value: number }[] }[] };
      for (const { txid, vin, vout } of block.tx) {
        this.chain.add(txid);
        for (const spent of vin) this.coins.delete(`${spent.txid}:${spent.vout}`);
        vout.forEach((output, index) => this.coins.set(`${txid}:${index}`, output));
      }
    }
  }

  /** Lets these phones send all that they have, and learn what has come of it. */
  async settle(phones = this.phones): Promise<void> {
    for (let before = -1; before !== this.blocks; await this.readChain()) {
      before = this.blocks;
      for (const phone of phones) await phone.sync();
    }
  }

  /** Gives the hundredths that the blocks have on a card, under any topic. */
  heldBy(phone: Phone): number {
    const owner = phone.address().slice("tbzt1q".length).slice(0, 51);
    return [...this.coins.values()].reduce((all, { value, address }) => all + (address?.includes(owner) ? cents(value) : 0), 0);
  }

  async check(): Promise<void> {
    await this.readChain();
    for (const phone of this.phones) {
      const { history, failures, till } = phone.view();
      for (const { id, state } of [...history, ...till.sales]) assert.ok(state !== "final" || this.chain.has(id), "a payment is called final, and is in no block");
      const isRefunded = (sale: Sale): boolean => this.refunds.some((each) => each.sale === sale.id && this.chain.has(each.id));
      for (const sale of till.sales) assert.ok(sale.refund !== "final" || isRefunded(sale), "a sale is called refunded, and no block has its refund");
      const counted = till.sales.filter(({ state, refund }) => state === "final" && refund !== "final");
      assert.equal(sum([till.today.sum, till.yesterday.sum]), sum(counted.map(({ amount }) => amount)));
      for (const made of phone.made) {
        const { state } = history.find(({ id }) => id === made) ?? assert.fail("a payment has left the history");
        assert.ok(state !== "failed" || !this.chain.has(made), "a payment is called failed, and is in a block");
        const isMadeGood = till.sales.some(({ id, refund }) => refund === "final" && this.refunds.some((each) => each.id === made && each.sale === id));
        assert.equal(failures.some(({ id }) => id === made), state === "failed" && !isMadeGood && !phone.seenFailures.includes(made));
      }
    }
  }

  /** A phone does one thing, perhaps with old news, and its requests may then hang. It draws the same numbers whatever happens. */
  async step(random: (below: number) => number): Promise<void> {
    const [who, news, deed, which, line] = [random(1000), random(4), random(20), random(1000), random(4)];
    const phone = this.phones[who % this.phones.length];
    if (deed === 0) return this.replace(phone);
    if (deed === 1) return phone.crash();
    if (news > 0) await phone.sync();
    const { club, till, failures } = phone.view();
    if (deed < 6) phone.seenFailures.push(...failures.map(({ id }) => id));
    const sales = till.sales.filter(({ canRefund }) => canRefund);
    try {
      if (club?.former) this.move(phone);
      else if (club?.role === "bar" && deed < 5) this.handIn(phone);
      else if (club?.role === "bar") this.refund(phone, sales.at(which % Math.max(1, sales.length)));
      else if (deed < 5) phone.pay({ address: this.requests[which % this.requests.length], amount: "1" });
      else this.buy(phone);
    } catch (error) {
      if (!(error instanceof ProgramError)) throw error;
    }
    if (line < 2) await phone.sync();
    else if (line === 2) await phone.send(false);
  }
}
