// SPDX-License-Identifier: Apache-2.0
// The service worker of a page with TLS. It serves the files that renewal.ts has stored, and never sees a wallet.
export {};

/** TypeScript cannot have the types of pages and of service workers in one project. */
interface WorkerEvent extends Event {
  request: Request;
  respondWith: (response: Promise<Response>) => void;
}

addEventListener("fetch", (plain) => {
  const event = plain as WorkerEvent;
  const { request } = event;
  if (request.method !== "GET" || (request.mode !== "navigate" && request.cache !== "default" && !request.url.includes("?v="))) return;
  const url = request.mode === "navigate" ? request.url.split(/[#?]/)[0] : request.url;
  event.respondWith(caches.match(url).then((stored) => stored ?? fetch(request)));
});
