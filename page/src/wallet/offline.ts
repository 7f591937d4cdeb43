// SPDX-License-Identifier: Apache-2.0
// The service worker, with which the page opens while its server is off. It keeps the page's files, and never sees a wallet.
export {};

/** TypeScript cannot have the types of pages and of service workers in one project. */
interface WorkerEvent extends Event {
  request: Request;
  waitUntil: (work: Promise<unknown>) => void;
  respondWith: (response: Promise<Response>) => void;
}

const files = [".", "wallet.js", "wallet.css", "worker.js", "wallet.wasm", "wallet.webmanifest", "icon.svg"].map((name) => new URL(name, location.href).href);
const patienceMilliseconds = 2000;

/** Replaces all files or none, so that they are of one version. */
const renew = async (signal?: AbortSignal): Promise<void> => (await caches.open("bezant-wallet")).addAll(files.map((url) => new Request(url, { signal })));

async function answer(event: WorkerEvent, url: string): Promise<Response> {
  if (event.request.mode === "navigate") {
    const control = new AbortController();
    setTimeout(() => control.abort(), patienceMilliseconds);
    // On a slow network, the browser's own cache gets the new files for the next time.
    await renew(control.signal).catch(() => event.waitUntil(Promise.allSettled(files.map(async (each) => (await fetch(each)).blob()))));
  }
  return (await caches.match(url)) ?? fetch(event.request);
}

addEventListener("install", (event) => (event as WorkerEvent).waitUntil(renew()));
addEventListener("fetch", (plain) => {
  const event = plain as WorkerEvent;
  const [url] = event.request.url.split(/[#?]/);
  if (event.request.method === "GET" && files.includes(url)) event.respondWith(answer(event, url));
});
