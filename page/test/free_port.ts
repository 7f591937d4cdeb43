// SPDX-License-Identifier: Apache-2.0
// Ports for programs that cannot choose one and tell it, and for those that must come back at the same one.
import { randomInt } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:net";

/** Linux gives ports from 32,768 on to any program that asks for one, so a free port of those does not stay free. */
const [first, count] = [20_000, 12_000];
let turn = randomInt(count);

/** Returns a port on which nothing listens, and never the same one twice. */
export async function freePort(): Promise<number> {
  for (;;) {
    const [port, server] = [first + (turn++ % count), createServer()];
    try {
      await once(server.listen(port, "127.0.0.1"), "listening");
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === "EADDRINUSE") continue;
      throw error;
    }
    await once(server.close(), "close");
    return port;
  }
}
