// SPDX-License-Identifier: Apache-2.0
// Defines the globals of a browser that the page's code uses and Node.js 18 lacks.
import { webcrypto } from "node:crypto";
import { WebSocket } from "ws";

/** As in a browser, an error without a listener is not thrown. */
class BrowserSocket extends WebSocket {
  constructor(address: string) {
    super(address);
    this.on("error", () => undefined);
  }
}

Object.defineProperties(globalThis, { crypto: { value: webcrypto }, WebSocket: { value: BrowserSocket } });
