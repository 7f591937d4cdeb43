// SPDX-License-Identifier: Apache-2.0
// Which screen is shown. It is the state of the browser's history, so Back works, and a reload keeps an order. Browsers write that
// state to the disk, so it has no name. Its only secrets are a voucher and a card's link, until the owner has decided on them.
import { useSyncExternalStore } from "react";
import type { Order, Payee } from "#messages/wallet";
import { recall, remember } from "../storage";
import type { DeskScreen } from "./desk/screens";
import type { Choice } from "./requests";

export type Screen =
  | { name: "home" | "create" | "restore" | "receive" | "requests" | "till" | "settings" | "invite" | "words" | "remove" | "scan" | "limit" | "cards" }
  | DeskScreen
  | { name: "voucher" | "card"; link: string }
  | { name: "request"; address: string }
  | { name: "pay"; payee?: Payee }
  | { name: "confirm"; order: Order };

const restartKey = "bezant-wallet-restart";

const choiceKey = "bezant-wallet-choice";

/** Starts the page anew, with its link and screen. A reload would ask the server, which may be off. */
export function restart(): void {
  const place = JSON.stringify([history.state, location.hash]);
  remember("sessionStorage", restartKey, place);
  if (recall("sessionStorage", restartKey) !== place) return location.reload();
  // Browsers take a visit of the same address for a reload.
  history.replaceState(history.state, "", "#");
  location.replace(".");
}

const restarted = recall("sessionStorage", restartKey);
if (restarted) {
  remember("sessionStorage", restartKey, null);
  const [state, hash] = JSON.parse(restarted) as [Screen | null, string];
  history.replaceState(state, "", hash);
}

/** The wallet that the owner has chosen just before this page began. */
export const choice = JSON.parse(recall("sessionStorage", choiceKey) ?? "null") as Choice | null;
remember("sessionStorage", choiceKey, null);

/** Starts the page anew with another link on this server, from its # on, and with the wallet that the owner has chosen for it. */
export function openLink(fragment: string, chosen: Choice | null = null): void {
  remember("sessionStorage", choiceKey, JSON.stringify(chosen));
  history.replaceState(null, "", fragment);
  restart();
}

export const home: Screen = { name: "home" };
/** The screens that this page has shown, with their names. An entry of the history has its key here as its `visit`. */
const visits = new Map<string, Screen>();
const listeners = new Set<() => void>();
let shown = (history.state as Screen | null) ?? home;
let shownHash = location.hash;

function show(screen: Screen): void {
  [shown, shownHash] = [screen, location.hash];
  for (const listener of listeners) listener();
}

function withoutNames(screen: Screen): Screen {
  if (screen.name === "order" && screen.done) return { ...screen, done: [] };
  if (screen.name === "confirm") return { ...screen, order: { ...screen.order, claimedName: "" } };
  if (screen.name === "pay" && screen.payee) return { ...screen, payee: { ...screen.payee, claimedName: "" } };
  return screen.name === "voucher" ? { ...screen, link: screen.link.replace(/&name=[^&]*/, "") } : screen;
}

function stateOf(screen: Screen): Screen & { visit: string } {
  const visit = newKey();
  visits.set(visit, screen);
  return { ...withoutNames(screen), visit };
}

export function go(screen: Screen): void {
  history.pushState(stateOf(screen), "");
  show(screen);
}

/** Shows a screen in place of this one, which Back then skips. */
export function replace(screen: Screen, address?: string): void {
  history.replaceState(stateOf(screen), "", address);
  show(screen);
}

/** Goes home from a screen that is done, unless another one is shown by now. */
export function leave(name: Screen["name"]): void {
  if (shown.name === name) replace(home);
}

/** Shows the outcome of an order, unless the treasurer has gone elsewhere meanwhile. */
export function replaceIfShown({ key }: { key: string }, screen: Screen): void {
  if (shown.name === "order" && shown.order.key === key && !shown.done) replace(screen);
}

export const newKey = (): string => crypto.getRandomValues(new Uint32Array(4)).join("-");

export const openNewDesk = (network: string): void => openLink(`#network=${network}&wallet=desk-${newKey().slice(0, 8)}`);

export const orderOf = (payee: Payee, mayRepeat = payee.kind === "standing"): Order => ({ ...payee, key: newKey(), mayRepeat });

export const screenOf = (payee: Payee): Screen => (payee.amount ? { name: "confirm", order: orderOf(payee) } : { name: "pay", payee });

// A link that differs only after the # does not load the page again. Its entry of the history has no state.
// An entry with another link than the one that is shown may be of another wallet.
addEventListener("popstate", (event) => {
  const state = event.state as (Screen & { visit?: string }) | null;
  if (state && location.hash === shownHash) show(visits.get(state.visit ?? "") ?? state);
  else restart();
});

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

export const useScreen = (): Screen => useSyncExternalStore(subscribe, () => shown);
