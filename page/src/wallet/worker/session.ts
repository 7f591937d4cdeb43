// SPDX-License-Identifier: Apache-2.0
// Finds the wallet that the page's address means, and answers the page's requests about it.
import type { Context, Joining, Link } from "#messages/wallet";
import { ProgramError } from "../../channel/channel";
import { phrase, phrasedFailure } from "../../language/phrase";
import { isDeskSlot, type AnswerOf, type ModuleName, type ModuleRequest, type Name, type Opened, type RequestOf, type Standing } from "../requests";
import { cardAnswers, keepCard, removals, type CardSession } from "./cards";
import { deskAnswers, type Inviting } from "./desk";
import { Keeper } from "./keeper";
import { randomHex, toHex, Module } from "./module";
import { post } from "./post";
import { allRecords, type WalletRecord } from "./records";
import { keyOf, slotFor, storedNetwork, walletsOf } from "./slots";

export type Answers = { [Each in Exclude<Name, "open">]: (request: RequestOf<Each>) => Promise<AnswerOf<Each>> };

/** Gives the same link at another server. */
const moved = (text: string, server: string): string => `${server}/${text.slice(text.indexOf("#"))}`;

/** Gives what the module needs to join the network of a link. */
async function askForNetwork(text: string, link: Link): Promise<Joining> {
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

/** The page's own address may be on loopback, and lacks the club's other servers. So printed codes take the node's invitation. */
function invitingOf(page: string, network: string): Inviting {
  return async (forPrint) => {
    if (!forPrint) return { invitation: `${page}/#network=${network}`, page };
    // AbortSignal.timeout would need Chrome 103.
    const control = new AbortController();
    setTimeout(() => control.abort(), 10_000);
    const invitation = await fetch("invitation", { signal: control.signal }).then((reply) => reply.text()).catch(() => "");
    if (invitation.includes(`#network=${network}`)) return { invitation, page };
    throw new ProgramError(phrasedFailure(phrase("{server} does not answer", { server: page }), phrase("check the connection, and try again")));
  };
}

function answersOf(session: CardSession, opened: Opened, url: string): Answers {
  const [{ module, keeper, joining }, { server: page, network, slot }] = [session, opened];
  const lock = (): Pick<Context, "salt" | "nonce" | "isDesk"> => ({ salt: randomHex(16), nonce: randomHex(24), isDesk: isDeskSlot(slot) });
  const inviting = invitingOf(page, network);
  const desk = deskAnswers(keeper, page, inviting);
  // A new desk is not chosen before it is in office, and is unlocked at once.
  const ofNewWallet = isDeskSlot(slot) ? { chosenAt: 0 } : {};
  const openDesk = async <Value>(password: string, value: Value): Promise<Value> => (isDeskSlot(slot) && (await desk.openDesk({ password })), value);
  const reading = <Each extends ModuleName>(name: Each) => (request: ModuleRequest<Each>) => keeper.step(() => keeper.ask(name, request));
  const acting = <Each extends ModuleName>(name: Each, needsServer = false) => (request: ModuleRequest<Each>) => keeper.act(() => keeper.ask(name, request), { needsServer });
  return {
    ...desk,
    ...cardAnswers(session, opened, inviting),
    async create(request) {
      const network = await joining();
      const make = (): AnswerOf<"create"> => {
        if (keeper.record)
          throw new ProgramError(phrasedFailure(phrase("another tab has made a wallet"), phrase("use that one")));
        return module.ask("create", { ...request, ...network, ...lock(), entropy: randomHex(16) });
      };
      return openDesk(request.password, await keeper.act(make, { changes: ofNewWallet }));
    },
    async restore(request) {
      const network = keeper.record ? { link: "", reply: "" } : await joining();
      const changes = { ...ofNewWallet, areWordsWritten: true };
      return openDesk(request.password, await keeper.act(() => module.ask("restore", { ...request, ...network, ...lock() }), { changes }));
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
      const quote = await keeper.askSettled("quote", { ...order, ...keeper.secret() });
      // The first unlocking checks all keys, so it is done while the owner reads. If it fails, paying says why.
      const prepare = (): unknown => keeper.ask("unlock", keeper.secret());
      if (!("paid" in quote) && !quote.needsPassword) setTimeout(() => void keeper.step(prepare).catch(() => undefined));
      return quote;
    },
    clubPayee: (order) => keeper.askSettled("clubPayee", order),
    checkLink: (request) => keeper.askSettled("checkLink", request),
    payable: () => keeper.askSettled("payable", {}),
    statement: () => keeper.askSettled("statement", {}),
    amount: reading("amount"),
    picture: reading("picture"),
    confirmWords: () => keeper.act(() => (keeper.expectWallet(), null), { changes: { areWordsWritten: true } }),
    remove: () => keeper.act(() => null, { changes: null }).then(() => (removals.postMessage(null), desk.lockDesk({}))),
    showEntries: ({ entries }) => keeper.step(() => ((keeper.entries = entries), null)),
    wake: ({ isVisible }) => keeper.step(() => keeper.wake(isVisible).then(() => null)),
    words: (request) => reading("words")({ ...request, card: keeper.record?.card }),
    invite: reading("invite"),
    payee: reading("payee"),
    consider: (request) => keeper.step(() => ((keeper.considered = request), keeper.ask("consider", request))),
    accept: acting("accept"),
    unlock: (request) => acting("unlock")({ ...request, card: keeper.record?.card }),
    addServer: acting("addServer"),
    removeServer: acting("removeServer"),
    acknowledgeServers: acting("acknowledgeServers"),
    acknowledgeFailures({ ids }) {
      const changes: Partial<WalletRecord> = {};
      return keeper.act(() => (keeper.expectWallet(), (changes.seenFailures = [...(keeper.record?.seenFailures ?? []), ...ids]), null), { changes });
    },
    receive: (request) => keeper.act(() => keeper.ask("receive", { ...request, page, key: randomHex(16) }), { needsServer: true, changes: { ownName: request.ownName } }),
    pay: (order) => keeper.act(() => keeper.ask("pay", { ...order, ...keeper.secret() }), { needsServer: true }),
    refund: (request) => keeper.act(() => keeper.ask("refund", { ...request, ...keeper.secret() }), { needsServer: true }),
    withdraw: acting("withdraw"),
    abandon: acting("abandon", true),
  };
}

/** A stored wallet opens without its server. The name of the network is then empty, and the view has it. */
export async function openSession({ link: text, choice }: RequestOf<"open">, tell: (standing: Standing) => void): Promise<{ opened: Opened; answers: Answers }> {
  let module = await Module.start(location.search);
  const link = module.ask("link", { link: text });
  const records = await allRecords();
  const stored = storedNetwork(records, link);
  const wallets = walletsOf(records, stored);
  const slot = choice?.slot ?? slotFor(text, link, wallets);
  if (isDeskSlot(slot) && !isSecureContext) {
    const advice = phrase("open it with https, or in a browser on the club's machine, which shows the link when the club starts");
    throw new ProgramError(phrasedFailure(phrase("the desk holds the club's money, so it does not open on a connection without TLS"), advice));
  }
  if (isDeskSlot(slot)) module = await Module.start(location.search, "desk");
  const others = wallets.filter((each) => each.slot !== slot);
  const found = stored && others.length < wallets.length ? { network: stored, name: "", unit: "", standIn: "" } : await findNetwork(module, text, link);
  const { network, standIn } = found;
  const keeper = new Keeper(module, keyOf(network, slot), { ...link, text }, tell);
  await keeper.step(() => keeper.followRecord());
  const answering = standIn ? module.ask("link", { link: moved(text, standIn) }) : link;
  const joiningAt = async (invitation: string, standIn: string): Promise<Joining> => {
    const asked = await askForNetwork(invitation, module.ask("link", { link: standIn ? moved(invitation, standIn) : invitation }));
    if (module.ask("network", asked).network === network) return { ...asked, standIn };
    throw new ProgramError(phrasedFailure(phrase("{server} now serves another network", { server: standIn || link.server }), phrase("ask for its invitation")));
  };
  const joiningBy = async (card: string): Promise<Joining> => {
    const here = moved(card, link.server);
    return joiningAt(here, (await findNetwork(module, here, module.ask("link", { link: here }))).standIn);
  };
  const session = { module, keeper, link: { ...link, text }, choice, joining: () => joiningAt(text, standIn), joiningBy };
  // A card opens without a question only in a browser that has no wallet of the club or of this page. Otherwise a sticker
  // could hide the owner's wallet behind one of a stranger's network.
  const opensCard = slot === link.cardId && !keeper.record && (choice !== null || (others.length === 0 && records.every(({ page }) => page !== link.server)));
  if (opensCard && link.card) await keepCard(session, link.card);
  if (choice?.isChosen) await keeper.act(() => keeper.expectWallet(), { changes: { chosenAt: Date.now() } }).catch(() => undefined);
  const isChosen = choice?.isChosen === true || isDeskSlot(slot) || (wallets.find((each) => !isDeskSlot(each.slot))?.slot ?? slot) === slot;
  const opened = { ...link, ...found, slot, others, isChosen, needsPin: opensCard && !link.card };
  return { opened, answers: answersOf(session, opened, answering.url) };
}
