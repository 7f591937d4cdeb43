// SPDX-License-Identifier: Apache-2.0
import type { IncomingMessage } from "node:http";
import { connect } from "node:net";
import { pipeline, type Duplex } from "node:stream";

/** Hands the request for a WebSocket, and all that follows it, to this port and path of 127.0.0.1. */
export function forwardUpgrade({ headers }: IncomingMessage, socket: Duplex, port: number, path: string): void {
  const inner = connect(port, "127.0.0.1");
  const lines = Object.entries(headers).map(([name, value]) => `${name}: ${String(value)}`);
  inner.write([`GET ${path} HTTP/1.1`, ...lines, "", ""].join("\r\n"));
  pipeline(socket, inner, socket, () => undefined);
}
