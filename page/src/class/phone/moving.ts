// SPDX-License-Identifier: Apache-2.0
// A browser keeps a key for one address. When the class gets another, the old tab carries the key there, after the # of a link.
// That part of a link is sent to no server.
import { codeOf, type Ticket } from "./visits";

const answerMilliseconds = 5000;

/** The address of the WebSocket of the page at this address, without a query. */
export const cableAt = (page: string): string => new URL("cable", page).href.replace(/^http/, "ws");

/** Reads the address of a class as a student copies it from the wall. Without a scheme it has `protocol`, such as "http:". */
export function readPageAddress(typed: string, protocol: string): string | null {
  const text = typed.replace(/\s/g, "");
  try {
    const url = new URL(text.includes("://") ? text : `${protocol}//${text}`);
    if (!/^https?:$/.test(url.protocol) || url.username !== "" || url.password !== "") return null;
    return url.origin + url.pathname.replace(/\/?$/, "/");
  } catch {
    return null;
  }
}

/** The id of the class that answers at this page's address, or null. It tells a slip of the finger, but not a liar. */
export function classAt(page: string, code: string): Promise<string | null> {
  return new Promise<string | null>((resolve, reject) => {
    const socket = new WebSocket(`${cableAt(page)}?code=${encodeURIComponent(code)}`);
    socket.onmessage = ({ data }) => {
      resolve(Promise.resolve(data as string).then((text) => (JSON.parse(text) as { class?: string }[])[0].class ?? null));
      socket.close();
    };
    socket.onclose = reject;
    setTimeout(() => socket.close(), answerMilliseconds);
  }).catch(() => null);
}

export const fragmentOf = ({ code, name, seed }: Ticket): string => `#${new URLSearchParams({ code, name, seed }).toString()}`;

/** Reads "#CODE", as in the QR code, or what `fragmentOf` has written. Anybody can have made it. */
export function readFragment(fragment: string): { code: string; ticket: Ticket | null } {
  const text = fragment.slice(1);
  const parts = new URLSearchParams(text);
  const typed = codeOf(parts.get("code") ?? text);
  const code = /^\w{1,32}$/.test(typed) ? typed : "";
  const seed = parts.get("seed") ?? "";
  const isTicket = code !== "" && /^[0-9a-f]{64}$/.test(seed);
  return { code, ticket: isTicket ? { code, name: (parts.get("name") ?? "").slice(0, 40), seed } : null };
}
