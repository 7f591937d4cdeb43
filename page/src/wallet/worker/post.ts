// SPDX-License-Identifier: Apache-2.0
// One request to a server of wallets.
import { fromHex } from "./module";

/** A reply must begin within this time, and a server may hold a waiting request for 25 s more. */
const patienceSeconds = 10;
const waitSeconds = 25;
const bodySeconds = 60;
/** As light::reply_bytes_max. */
const replyBytesMax = 1_000_000;

async function bodyOf({ body }: Response): Promise<Uint8Array | string> {
  const reader = body?.getReader();
  const pieces: Uint8Array[] = [];
  let size = 0;
  for (let piece = await reader?.read(); piece && !piece.done; piece = await reader?.read()) {
    size += piece.value.length;
    if (size > replyBytesMax) return "its reply is too long";
    pieces.push(piece.value);
  }
  const whole = new Uint8Array(size);
  pieces.reduce((at, piece) => (whole.set(piece, at), at + piece.length), 0);
  return whole;
}

/** Gives the reply, or a few words that say why there is none. */
export async function post(request: { url: string; body: string; isWaiting?: boolean }, control = new AbortController()): Promise<Uint8Array | string> {
  const endAfter = (seconds: number): ReturnType<typeof setTimeout> => setTimeout(() => control.abort(), 1000 * seconds);
  let timer = endAfter(patienceSeconds + (request.isWaiting ? waitSeconds : 0));
  try {
    const response = await fetch(request.url, { method: "POST", body: fromHex(request.body), credentials: "omit", redirect: "error", signal: control.signal });
    if (response.status !== 200) return `HTTP status ${response.status}`;
    clearTimeout(timer);
    timer = endAfter(bodySeconds);
    return await bodyOf(response);
  } catch {
    return control.signal.aborted ? "timed out" : "no connection";
  } finally {
    clearTimeout(timer);
    control.abort();
  }
}
