// SPDX-License-Identifier: Apache-2.0
// The worker's part of cards. A PIN, and the secret that it unlocks, reach no address and no storage but the card's own record.
import type { Joining, Link } from "#messages/wallet";
import { ProgramError } from "../../channel/channel";
import { isDeskSlot, type AnswerOf, type Choice, type Opened, type RequestOf } from "../requests";
import type { Inviting } from "./desk";
import { Keeper } from "./keeper";
import { randomHex, type Module } from "./module";
import { allRecords } from "./records";
import { keyOf } from "./slots";

type CardAnswers = { [Each in "blankCards" | "unlockCard" | "lockCards" | "otherCard" | "chooseCard" | "otherWallets"]: (request: RequestOf<Each>) => Promise<AnswerOf<Each>> };

/** What the requests about cards need of the page's session. */
export interface CardSession {
  module: Module;
  keeper: Keeper;
  /** The link that the page has opened, and the choice with which it began. */
  link: Link & { text: string };
  choice: Choice | null;
  /** Gives what the module needs to join the page's network. */
  joining: () => Promise<Joining>;
  /** The same for a card's link, whose further servers stand in while the page's server is off. */
  joiningBy: (card: string) => Promise<Joining>;
}

/** Makes the wallet of a card's secret in the keeper's slot, unless another tab has done so. */
export async function keepCard({ module, keeper, choice, joining }: CardSession, card: string): Promise<void> {
  const request = { ...(await joining()), card };
  const changes = { card, areWordsWritten: true, ...(choice?.isChosen === false && { chosenAt: 0 }) };
  await keeper.act(() => keeper.record ?? module.ask("card", request), { changes });
}

/** Tells the other tabs that a wallet was removed. One of them may still ask whether to use that card, and must then forget its secret. */
export const removals = new BroadcastChannel("bezant-wallet-removals");

export function cardAnswers(session: CardSession, { network, slot, needsPin, others }: Opened, inviting: Inviting): CardAnswers {
  const { module, keeper, joining } = session;
  /** The secrets that a PIN has unlocked in this page, by their cards' ids. */
  const unlocked = new Map<string, string>();
  removals.onmessage = () => unlocked.clear();
  const read = (link: string): Promise<Link> => keeper.step(() => module.ask("link", { link }));
  const stored = async (cardId: string): Promise<string | undefined> => (await allRecords()).find((record) => record.network === keyOf(network, cardId))?.card;
  /** A second module opens the other wallets, one after the other. */
  let spare: Module | undefined;
  let clubs = Promise.resolve<AnswerOf<"otherWallets">>({});
  const readOthers = async (): typeof clubs => {
    const found: AnswerOf<"otherWallets"> = {};
    for (const other of others.filter((each) => !isDeskSlot(each.slot))) {
      const unseen = new Keeper((spare ??= await module.another()), keyOf(network, other.slot), session.link, () => undefined);
      try {
        await unseen.step(() => unseen.followRecord());
        found[other.slot] = await unseen.askSettled("club", {});
      } catch (error) {
        if (!(error instanceof ProgramError)) throw error;
      }
      await unseen.end();
    }
    return found;
  };
  return {
    otherWallets: () => (clubs = clubs.then(readOthers, readOthers)),
    async blankCards({ count }) {
      const request = { ...(await joining()), ...(await inviting(true)) };
      return Array.from({ length: count }, () => module.ask("blankCard", { ...request, entropy: randomHex(16), pin: randomHex(5) }));
    },
    async unlockCard(request) {
      const [{ cardId }, card] = [await read(request.link), await keeper.step(() => module.ask("unlockCard", request))];
      if (needsPin && cardId === slot) await keepCard(session, card);
      else unlocked.set(cardId, card);
      return null;
    },
    lockCards: () => Promise.resolve((unlocked.clear(), null)),
    async otherCard({ link }) {
      const { card: bare, cardId } = await read(link);
      const card = bare || (unlocked.get(cardId) ?? (await stored(cardId)));
      const found = await keeper.askSettled("otherCard", { link, card });
      if (found === "locked" && keeper.record?.cardId === cardId) return "same";
      if (found === "same" && unlocked.delete(cardId)) await keeper.act(() => keeper.expectWallet(), { changes: { cardId } });
      return found;
    },
    async chooseCard({ link, isChosen }) {
      const choice = { slot: (await read(link)).cardId, isChosen };
      const card = unlocked.get(choice.slot);
      if (!card) return choice;
      const second = await module.another();
      const unseen = new Keeper(second, keyOf(network, choice.slot), session.link, () => undefined);
      await keepCard({ ...session, choice, module: second, keeper: unseen, joining: () => session.joiningBy(link) }, card);
      return choice;
    },
  };
}
