// SPDX-License-Identifier: Apache-2.0
// The page opens from the browser's cache without asking its server (src/node/serving/wallet_site.hpp). So it renews that copy itself.
import { recall, remember } from "../storage";

/** "?v=" and the hash of this page's files. */
export const version = new URL((document.currentScript as HTMLScriptElement).src).search;

const files = ["wallet.js", "wallet.css", "worker.js", "wallet.wasm", "wallet.webmanifest", "icon.svg"];
const keys = { renewed: "bezant-wallet-renewed", reloaded: "bezant-wallet-reloaded", desk: "bezant-wallet-desk" };

/** Lets this browser keep the desk's module from now on. Members never load it. */
export const keepDesk = (): void => void remember("localStorage", keys.desk, "yes");

/** With TLS there is a store that the browser does not clear to make room, and that outlasts a reload. offline.ts serves it. */
async function openStore(): Promise<Cache | null> {
  if (location.protocol !== "https:" || !("serviceWorker" in navigator)) return null;
  return navigator.serviceWorker.register("offline.js").then(() => caches.open("bezant-wallet")).catch(() => null);
}

/** Rejects unless the browser's cache has the whole file afterwards. */
async function load(url: string, cache: RequestCache): Promise<Response> {
  const response = await fetch(url, { cache });
  if (!response.ok) throw new Error(`${url}: HTTP status ${response.status}`);
  await response.clone().blob();
  return response;
}

const versionOf = async (page: Response): Promise<string> => /\?v=\w+/.exec(await page.clone().text())?.[0] ?? "";

/**
 * Keeps the served version for the next start: first its files, and then the page that names them. It rejects while the server is
 * off, and changes nothing then. The first request has a URL of its own, because a frozen server would block the cached page.
 * If that `isUrgent`, a newer version starts at once.
 */
export async function renew(isUrgent = false): Promise<void> {
  const [store, served] = [await openStore(), await versionOf(await load("?newest", "no-store"))];
  const urls = [...(recall("localStorage", keys.desk) ? ["desk.wasm"] : []), ...files].map((name) => new URL(name + served, location.href).href);
  if (served !== version) await Promise.all(urls.map((url) => load(url, "default")));
  const page = await load(".", "no-cache");
  if (store && (await versionOf(page)) === served && (served !== version || !(await store.match(urls[0])))) {
    await store.addAll(urls);
    await store.put(".", page);
    for (const { url } of await store.keys()) if (!url.endsWith("/") && !urls.includes(url)) await store.delete(url);
  }
  const wasRenewed = recall("localStorage", keys.renewed) === served;
  remember("localStorage", keys.renewed, served);
  if (served === version || !(wasRenewed || isUrgent) || recall("sessionStorage", keys.reloaded) === served) return;
  // Chrome keeps another copy for links from other sites, which only a reload renews.
  remember("sessionStorage", keys.reloaded, served);
  location.reload();
}
