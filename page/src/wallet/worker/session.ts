// SPDX-License-Identifier: Apache-2.0
// Finds the wallet that the page's address means, and answers the page's requests about it.
import { ProgramError } from "../../channel/channel";
import { phrase, phrasedFailure } from "../../language/phrase";
import type { AnswerOf, Link, ModuleName, Name, Opened, RequestOf, Standing } from "../protocol";
import { Keeper } from "./keeper";
import { randomHex, toHex, type Module } from "./module";
import { post } from "./post";
import { allRecords, type WalletRecord } from "./records";

export type Answers = { [Each in Exclude<Name, "open">]: (request: RequestOf<Each>) => Promise<AnswerOf<Each>> };

/** Gives the same link at another server. */
const moved = (text: string, server: string): string => `${server}/${text.slice(text.indexOf("#"))}`;

/** Gives what the module needs to join the network of a link. */
async function askForNetwork(text: string, link: Link): Promise<{ link: string; reply: string }> {
  const reply = await post(link);
  if (typeof reply !== "string") return { link: text, reply: toHex(reply) };
  const failure = phrasedFailure(phrase("{server} does not answer", { server: link.server }), phrase("check the connection, and try again"));
  // Only the English text has the technical reason.
  throw new ProgramError({ ...failure, what: `${failure.what} (${reply})` });
}

/** A further server is asked when the one before it has failed, or has been silent for so long. */
const patienceMilliseconds = 2000;

/** Gives the network from the first server of a link that tells it. Without a fingerprint in the link, a further one could show any. */
async function findNetwork(module: Module, text: string, link: Link): Promise<Pick<Opened, "network" | "name" | "unit" | "standIn">> {
  const askAt = async (standIn: string): ReturnType<typeof findNetwork> => {
    const there = standIn ? moved(text, standIn) : text;
    return { ...module.ask("network", await askForNetwork(there, module.ask("link", { link: there }))), standIn };
  };
  const asked = [askAt("")];
  for (const server of link.network ? link.furtherServers : []) {
    const pause = new Promise<null>((done) => setTimeout(() => done(null), patienceMilliseconds));
    const found = await Promise.race([Promise.any(asked), asked[asked.length - 1], pause]).catch(() => null);
    if (found) return found;
    asked.push(askAt(server));
  }
  return Promise.any(asked).catch(() => asked[0]);
}

/** Gives the network of the wallet that is stored for a link. Without a network in the link, it is the newest of this page. */
async function storedNetwork({ network, server }: Link): Promise<string | undefined> {
  const records = (await allRecords()).sort((one, other) => other.madeAt - one.madeAt);
  return records.find((record) => (network ? record.network === network : record.page === server))?.network;
}

function answersOf(module: Module, keeper: Keeper, page: string, joining: () => Promise<object>, url: string): Answers {
  const lock = (): object => ({ salt: randomHex(16), nonce: randomHex(24) });
  const reading = <Each extends ModuleName>(name: Each) => (request: object) => keeper.step(() => keeper.ask(name, request));
  const acting = <Each extends ModuleName>(name: Each, needsServer = false) => (request: object) => keeper.act(() => keeper.ask(name, request), { needsServer });
  return {
    async create(request) {
      const network = await joining();
      return keeper.act(() => {
        if (keeper.record)
          throw new ProgramError(phrasedFailure(phrase("another tab has made a wallet"), phrase("use that one")));
        return module.ask("create", { ...request, ...network, ...lock(), entropy: randomHex(16) });
      });
    },
    async restore(request) {
      const network = keeper.record ? {} : await joining();
      return keeper.act(() => module.ask("restore", { ...request, ...network, ...lock() }), { changes: { areWordsWritten: true } });
    },
    async redeem(request) {
      const offers = await acting("redeem", true)(request);
      if (offers.length === 0) return module.ask("link", request);
      const sent = offers.map(async (offer) => post(offer).then((reply) => (typeof reply === "string" ? "" : toHex(reply))));
      const read = (replies: string[]): Promise<null> => reading("redeemed")({ replies });
      // One server that takes the payment is enough, so a silent one is waited for only if none does.
      return Promise.any(sent.map(async (reply) => read([await reply]))).catch(async () => read(await Promise.all(sent)));
    },
    async isVoucherUsed() {
      const network = await joining();
      let step = module.ask("voucher", network);
      // The server's tip comes first, and then the voucher's payments.
      for (let left = 2; left > 0 && step.body; left -= 1) {
        const reply = await post({ url, body: step.body });
        if (typeof reply === "string") break;
        step = module.ask("voucher", { ...network, last: toHex(reply) });
      }
      return step.isUsed;
    },
    setLimit({ limit, password }) {
      const changes: Partial<WalletRecord> = {};
      const choose = (): null => (keeper.expectWallet(), (changes.oneTap = limit ? { limit, seed: module.ask("seed", { password }) } : undefined), null);
      return keeper.act(choose, { changes });
    },
    async quote(order) {
      const quote = await keeper.askSettled("quote", { ...order, limit: keeper.record?.oneTap?.limit });
      // The first unlocking checks all keys, so it is done while the owner reads. If it fails, paying says why.
      const prepare = (): unknown => keeper.record?.oneTap && keeper.ask("unlock", keeper.record.oneTap);
      if (!("paid" in quote) && !quote.needsPassword) setTimeout(() => void keeper.step(prepare).catch(() => undefined));
      return quote;
    },
    checkLink: (request) => keeper.askSettled("checkLink", request),
    payable: () => keeper.askSettled("payable", {}),
    statement: () => keeper.askSettled("statement", {}),
    amount: reading("amount"),
    picture: reading("picture"),
    confirmWords: () => keeper.act(() => (keeper.expectWallet(), null), { changes: { areWordsWritten: true } }),
    remove: () => keeper.act(() => null, { changes: null }),
    showEntries: ({ entries }) => keeper.step(() => ((keeper.entries = entries), null)),
    wake: ({ isVisible }) => keeper.step(() => keeper.wake(isVisible).then(() => null)),
    words: reading("words"),
    invite: reading("invite"),
    payee: reading("payee"),
    consider: (request) => keeper.step(() => ((keeper.considered = request), keeper.ask("consider", request))),
    accept: acting("accept"),
    unlock: acting("unlock"),
    addServer: acting("addServer"),
    removeServer: acting("removeServer"),
    acknowledgeServers: acting("acknowledgeServers"),
    receive: (request) => keeper.act(() => keeper.ask("receive", { ...request, page, key: randomHex(16) }), { needsServer: true, changes: { ownName: request.ownName } }),
    pay: (order) => keeper.act(() => keeper.ask("pay", { ...order, ...keeper.record?.oneTap }), { needsServer: true }),
    refund: (request) => keeper.act(() => keeper.ask("refund", { ...request, ...keeper.record?.oneTap }), { needsServer: true }),
    withdraw: acting("withdraw"),
    abandon: acting("abandon", true),
  };
}

/** A stored wallet opens without its server. The name of the network is then empty, and the view has it. */
export async function openSession(module: Module, text: string, tell: (standing: Standing) => void): Promise<{ opened: Opened; answers: Answers }> {
  const link = module.ask("link", { link: text });
  const stored = await storedNetwork(link);
  const { network, name, unit, standIn } = stored ? { network: stored, name: "", unit: "", standIn: "" } : await findNetwork(module, text, link);
  const keeper = new Keeper(module, network, { ...link, text }, tell);
  await keeper.step(() => keeper.followRecord());
  const answering = standIn ? module.ask("link", { link: moved(text, standIn) }) : link;
  const joining = async (): Promise<object> => {
    const asked = await askForNetwork(text, answering);
    if (module.ask("network", asked).network === network) return { ...asked, standIn };
    throw new ProgramError(phrasedFailure(phrase("{server} now serves another network", { server: standIn || link.server }), phrase("ask for its invitation")));
  };
  return { opened: { ...link, network, name, unit, standIn }, answers: answersOf(module, keeper, link.server, joining, answering.url) };
}
