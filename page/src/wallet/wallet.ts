// SPDX-License-Identifier: Apache-2.0
// The page's end of the line to the wallet's worker.
import { useSyncExternalStore } from "react";
import { ProgramError } from "../channel/channel";
import { t } from "../language/language";
import { restart } from "./navigation";
import type { AnswerOf, FromWorker, Name, RequestOf, Standing } from "./requests";
import { version } from "./renewal";

const worker = new Worker(`worker.js${version}`);
const pending = new Map<number, { resolve: (answer: never) => void; reject: (error: ProgramError) => void }>();
const listeners = new Set<() => void>();
let requests = 0;
let standing: Standing | null = null;
let isStalled = false;

function notify(): void {
  for (const listener of listeners) listener();
}

function take(message: FromWorker): void {
  if (!("number" in message)) {
    if ("standing" in message) standing = message.standing;
    else isStalled = message.isStalled;
    return notify();
  }
  const asked = pending.get(message.number);
  pending.delete(message.number);
  if ("failure" in message) asked?.reject(new ProgramError(message.failure));
  else asked?.resolve(message.answer as never);
}

worker.onmessage = ({ data }: MessageEvent<FromWorker>) => take(data);
worker.onerror = () => {
  const advice = t("reload the page; it needs iOS 16, Chrome 97 or Firefox 126, or a later one, and no lockdown mode");
  take({ standing: { kind: "stopped", failure: { what: t("the wallet does not start in this browser"), advice } } });
};

// WebKit freezes a page that is left, for its back/forward cache, even within a transaction of IndexedDB. That transaction would
// block the wallet's next page. It ends with the worker, so a page that comes back from the cache must start anew.
addEventListener("pagehide", () => {
  worker.terminate();
  standing = null;
  notify();
  addEventListener("pageshow", restart);
});

/** Rejects with a ProgramError. What the request has changed is shown before it resolves. */
export function ask<Each extends Name>(name: Each, request: RequestOf<Each>): Promise<AnswerOf<Each>> {
  const number = (requests += 1);
  worker.postMessage({ number, name, request });
  return new Promise((resolve, reject) => pending.set(number, { resolve, reject }));
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** Null until the worker has looked for a wallet, and after the page was left. */
export const useStanding = (): Standing | null => useSyncExternalStore(subscribe, () => standing);

/** Whether the worker has long been waiting for the browser's storage. */
export const useIsStalled = (): boolean => useSyncExternalStore(subscribe, () => isStalled);

/** Lets the wallet ask its servers anew after a sleep, or on another network. */
export function wakeWithPage(): void {
  const wake = (): void => void ask("wake", { isVisible: !document.hidden });
  document.addEventListener("visibilitychange", wake);
  addEventListener("online", wake);
  if (document.hidden) wake();
}

/** Keeps an unlocked desk so while the treasurer uses the page, whatever she does there. */
export function touchDeskWithPage(): void {
  for (const name of ["pointerdown", "click", "keydown", "wheel"]) addEventListener(name, () => void ask("touchDesk", {}), { passive: true });
}

/** Asks the browser not to delete the wallet when space is short. Only a page with TLS can ask, and the browser may refuse. */
export function askToKeepStorage(): void {
  if ("storage" in navigator && "persist" in navigator.storage) navigator.storage.persist().catch(() => undefined);
}
