// SPDX-License-Identifier: Apache-2.0
// Drives the module's light wallet, and keeps it in step with the stored record, which several tabs share.
//
// What the owner does is stored under a new revision before any request is sent, and only if no other tab has done so in between.
// Otherwise the tab forgets what it has made, loads the record, and tries again. What a tab learns from servers is stored under
// the same revision, and the last writer wins: it can be learnt again, so tabs need not contend for each block.
import type { Failure } from "#messages/run";
import type { Context, Link, Outgoing } from "#messages/wallet";
import { ProgramError } from "../../channel/channel";
import { phrase, phrasedFailure } from "../../language/phrase";
import { entriesStep, type ModuleAnswer, type ModuleName, type ModuleRequest, type Standing } from "../requests";
import { isTooEarly, randomHex, type Module } from "./module";
import { post } from "./post";
import { readBooks, readRecord, swapRecord, writeBooks, type WalletRecord } from "./records";
import { deviceZone, zoneSince } from "./zones";

/** The view changes with the time, too. */
const idleMilliseconds = 20_000;

/** The till counts today and yesterday. */
const tillSeconds = 3 * 86_400;

export class Keeper {
  entries = entriesStep;
  /** The link whose handover the owner may accept. It outlasts what other tabs store. */
  considered = { link: "" };
  record: WalletRecord | undefined;
  isDeskOpen = false;
  /** As of the last turn; empty if the club has none. */
  clubZone = "";
  private readonly module: Module;
  private readonly place: Pick<WalletRecord, "network" | "page">;
  /** The link that the page has opened. */
  private readonly link: Link & { text: string };
  private readonly listener: (standing: Standing) => void;
  /** What the page was told last, and when. */
  private told = { text: "", at: 0 };
  private readonly tabs = new BroadcastChannel("bezant-wallet");
  /** The open requests, by URL. */
  private readonly open = new Map<string, { isWaiting: boolean; control: AbortController }>();
  private queue: Promise<unknown> = Promise.resolve();
  private timer: ReturnType<typeof setTimeout> | undefined;
  private damage: Failure | null = null;
  private storageFailure: Failure | null = null;
  private isVisible = true;
  private isSettled = true;
  /** Another tab's record may have a payment that is not yet delivered. Its change can be spent only when a server holds it. */
  private followsOtherTab = false;
  private readonly replies: (() => void)[] = [];
  private readonly waiters: (() => void)[] = [];

  constructor(module: Module, network: string, link: Link & { text: string }, tell: (standing: Standing) => void) {
    this.module = module;
    this.place = { network, page: link.server };
    this.link = link;
    this.listener = tell;
    this.tabs.onmessage = () => void this.step(() => this.followRecord().catch((error: unknown) => this.noteStorage(error)));
  }

  /**
   * Runs work on the module after all earlier work, and then lets the wallet take its turn. A turn stores and sends, so none follows
   * a bug: that rejects this step and all later ones.
   */
  step<Value>(work: () => Value | Promise<Value>): Promise<Value> {
    const done = this.queue.then(async () => {
      let value;
      try {
        value = await work();
      } catch (error) {
        if (error instanceof ProgramError) await this.takeTurn();
        throw error;
      }
      await this.takeTurn();
      return value;
    });
    this.queue = done.catch((error: unknown) => {
      if (!(error instanceof ProgramError)) throw error;
    });
    return done;
  }

  /**
   * Does what the owner asks for, and stores the outcome. With `needsServer` it first waits until the servers were heard.
   * `changes` are members of the record, or null to remove it.
   */
  act<Value>(work: () => Value, { needsServer = false, changes = {} }: { needsServer?: boolean; changes?: Partial<WalletRecord> | null } = {}): Promise<Value> {
    return this.repeat(needsServer, async () => {
      if (await this.followRecord()) return null;
      const value = work();
      return (await this.storeAction(changes)) ? { value } : null;
    });
  }

  /** Answers a question when the servers were heard. */
  askSettled<Each extends ModuleName>(name: Each, request: ModuleRequest<Each>): Promise<ModuleAnswer<Each>> {
    return this.repeat(true, () => Promise.resolve({ value: this.ask(name, request) }));
  }

  /** Tries until there is a value, and ever more slowly while it is too early. The servers were heard if one is up to date, or each has told all that it knows or has failed. */
  private async repeat<Value>(needsServer: boolean, attempt: () => Promise<{ value: Value } | null>): Promise<Value> {
    const mustWait = (): boolean => needsServer && !this.isSettled;
    for (let pause = 20; ; pause = Math.min(1.3 * pause, 1000)) {
      if (mustWait()) await new Promise<void>((done) => this.waiters.push(done));
      const outcome = await this.step(() => (mustWait() ? null : attempt())).catch((error: unknown) => {
        if (!isTooEarly(error)) throw error;
        return new Promise<null>((done) => setTimeout(() => done(null), pause));
      });
      if (outcome) return outcome.value;
    }
  }

  /** Throws unless a wallet is open. */
  expectWallet(): void {
    if (!this.record || this.damage)
      throw new ProgramError(phrasedFailure(phrase("the wallet is no longer in this browser"), phrase("restore it from its seed phrase")));
  }

  /** What lets the module pay without the password. */
  secret(): Partial<Pick<Context, "seed" | "limit" | "card">> {
    return { ...this.record?.oneTap, card: this.record?.card };
  }

  /** Asks the module about the open wallet. */
  ask<Each extends ModuleName>(name: Each, request: ModuleRequest<Each>): ModuleAnswer<Each> {
    this.expectWallet();
    return this.module.ask(name, request);
  }

  /** A hidden tab waits for no news, because all tabs share the six connections that a browser opens to a server. */
  async wake(isVisible: boolean): Promise<void> {
    this.isVisible = isVisible;
    this.cancel((isWaiting) => isVisible || isWaiting);
    if (!isVisible) return;
    await this.followRecord().catch((error: unknown) => this.noteStorage(error));
    if (this.record && !this.damage) this.module.ask("wake", {});
  }

  /** Closes the wallet for good, so that another keeper can use the module. */
  end(): Promise<void> {
    this.tabs.close();
    return this.step(() => this.load(undefined));
  }

  /** Loads the stored record if it has another revision. Returns whether it has. */
  async followRecord(): Promise<boolean> {
    const stored = await readRecord(this.place.network, this.record?.revision);
    if (stored?.revision === this.record?.revision) return false;
    this.followsOtherTab = this.record !== undefined;
    this.load(stored, stored && !this.record ? await readBooks(stored.network) : undefined);
    return true;
  }

  private load(record: WalletRecord | undefined, books?: Uint8Array): void {
    this.cancel(() => true);
    this.record = record;
    this.damage = null;
    try {
      this.module.load(record, books);
      if (record) this.module.ask("consider", this.considered);
    } catch (error) {
      if (!(error instanceof ProgramError)) throw error;
      this.damage = error.failure;
    }
  }

  /** Stores the module's wallet with these members, or removes it. Returns false if the store has another revision. */
  private async store(changes: Partial<WalletRecord> | null): Promise<boolean> {
    const revision = this.record?.revision;
    const before = this.record ?? { ...this.place, revision: "", madeAt: Date.now(), areWordsWritten: false };
    // Another tab may have stored its news on another base. Then this one writes its own.
    for (let [base, history] = [this.record?.base, this.record?.history]; ; ) {
      const files = changes && this.module.save(base);
      history = files?.base ? (files.history ?? history) : undefined;
      const next = files && { ...before, ...files, history, ...changes };
      const found = await swapRecord(this.place.network, { revision, base }, next);
      if (found.revision !== revision) return false;
      if (found.base === base) {
        this.record = next ?? undefined;
        this.storageFailure = null;
        return true;
      }
      base = found.base;
    }
  }

  /** If it cannot store, it takes the action back, so that nothing of it is ever sent. */
  private async storeAction(changes: Partial<WalletRecord> | null): Promise<boolean> {
    let isStored = false;
    try {
      isStored = await this.store(changes && { ...changes, revision: randomHex(16) });
    } finally {
      if (!isStored || !this.record) this.load(this.record);
    }
    if (isStored) this.tabs.postMessage(null);
    return isStored;
  }

  /** Returns false if it had to load another tab's record. A failure only delays the next start, which learns the news again. */
  private async storeNews(): Promise<boolean> {
    try {
      if (!(await this.store({}))) return !(await this.followRecord());
    } catch (error) {
      this.noteStorage(error);
    }
    return true;
  }

  private noteStorage(error: unknown): void {
    if (!(error instanceof ProgramError)) throw error;
    this.storageFailure = error.failure;
  }

  private async takeTurn(): Promise<void> {
    clearTimeout(this.timer);
    if (!this.record || this.damage) {
      this.noteSettled(true);
      return this.tell(this.damage ? { kind: "damaged", failure: this.damage } : { kind: "none" });
    }
    const { areWordsWritten, ownName = "", oneTap, card, seenFailures } = this.record;
    const turn = this.module.ask("turn", { link: this.link.text });
    if (turn.isChanged && !(await this.storeNews())) return this.takeTurn();
    for (const request of turn.requests) this.send(request);
    if (turn.areBooksChanged) void writeBooks(this.place.network, this.module.saveBooks());
    this.timer = setTimeout(() => void this.step(() => null), Math.min((turn.nextAt ?? Infinity) - Date.now(), idleMilliseconds));
    const { server: page, furtherServers } = this.link;
    this.clubZone = turn.zone;
    const since = Date.now() / 1000 - tillSeconds;
    const zone = zoneSince(turn.zone || deviceZone(), since) ?? zoneSince(deviceZone(), since);
    const view = this.module.ask("view", { entries: this.entries, page, furtherServers, ownName, seenFailures, ...zone });
    this.followsOtherTab &&= !turn.isSettled;
    this.noteSettled(turn.isSettled || (view.state === "up_to_date" && !this.followsOtherTab));
    this.tell({ kind: "open", view, areWordsWritten, isCard: card !== undefined, isDeskOpen: this.isDeskOpen, ownName, limit: oneTap?.limit ?? "", storageFailure: this.storageFailure });
  }

  /** A wallet with many addresses asks several questions for each block. Most answers change nothing, and need no drawing. */
  private tell(standing: Standing): void {
    const text = JSON.stringify(standing);
    if (text === this.told.text && Math.abs(Date.now() - this.told.at) < idleMilliseconds / 2) return;
    this.told = { text, at: Date.now() };
    this.listener(standing);
  }

  private noteSettled(isSettled: boolean): void {
    this.isSettled = isSettled;
    if (isSettled) for (const done of this.waiters.splice(0)) done();
  }

  private send(request: Outgoing): void {
    const { url, number, isWaiting } = request;
    this.cancel((_, other) => other === url);
    if (isWaiting && !this.isVisible) return;
    const sent = { isWaiting, control: new AbortController() };
    this.open.set(url, sent);
    void post(request, sent.control).then((reply) =>
      this.gather(() => {
        if (this.open.get(url) !== sent) return;
        this.open.delete(url);
        if (typeof reply === "string") this.module.ask("failed", { number, why: reply });
        else this.module.takeReply(number, reply);
      }),
    );
  }

  /** Servers answer at nearly the same time. Their replies share a turn, because each turn stores the wallet and makes a view. */
  private gather(takeReply: () => void): void {
    if (this.replies.push(takeReply) > 1) return;
    setTimeout(() => void this.step(() => this.replies.splice(0).forEach((take) => take())));
  }

  private cancel(isMeant: (isWaiting: boolean, url: string) => boolean): void {
    for (const [url, { isWaiting, control }] of this.open) {
      if (!isMeant(isWaiting, url)) continue;
      this.open.delete(url);
      control.abort();
    }
  }
}
