// SPDX-License-Identifier: Apache-2.0
// A browser may have several wallets of a club: one with the owner's seed phrase, cards, and desks. This says which one a link means.
import type { Link } from "#messages/wallet";
import { isDeskSlot, type StoredWallet } from "../requests";
import { randomHex } from "./module";
import type { WalletRecord } from "./records";

/** Released pages know only the slot "own". */
export const keyOf = (network: string, slot: string): string => (slot === "own" ? network : `${network}/${slot}`);

export function placeOf(record: WalletRecord): StoredWallet & { network: string } {
  const [network, slot = "own"] = record.network.split("/");
  return { network, slot, madeAt: record.madeAt };
}

/** Gives the network of the stored wallets that a link may mean. Without a network in the link, it is that of this page's newest. */
export function storedNetwork(records: WalletRecord[], { network, server }: Link): string | undefined {
  const newest = [...records].sort((one, other) => other.madeAt - one.madeAt);
  return newest.filter((record) => (network ? placeOf(record).network === network : record.page === server)).map(placeOf).at(0)?.network;
}

/** Gives the wallets of a network, the one that was chosen last first. */
export function walletsOf(records: WalletRecord[], network: string | undefined): StoredWallet[] {
  const chosenAt = (record: WalletRecord): number => record.chosenAt ?? record.madeAt;
  return [...records].sort((one, other) => chosenAt(other) - chosenAt(one)).map(placeOf).filter((each) => each.network === network);
}

/**
 * Anybody may have written the link. So its field `wallet` can open a desk, which pays no link, or a stored wallet if the link asks for
 * nothing. Whatever else it has goes to the chosen wallet, and another card first meets that wallet's question.
 */
export function slotFor(text: string, link: Link, wallets: StoredWallet[]): string {
  const wanted = /[#&]wallet=([\w-]{1,20})(&|$)/.exec(text)?.[1] ?? "";
  const slots = wallets.map(({ slot }) => slot);
  const [desk, chosen] = [slots.find(isDeskSlot), slots.find((slot) => !isDeskSlot(slot))];
  if (link.cardId) return chosen ?? link.cardId;
  if (isDeskSlot(wanted)) return wanted;
  if (wanted === "desk") return desk ?? `desk-${randomHex(4)}`;
  if (desk && !wanted && link.kind === "card") return desk;
  return slots.includes(wanted) && !link.address && !link.isVoucher ? wanted : (chosen ?? "own");
}
