// SPDX-License-Identifier: Apache-2.0
// A server in front of a node, below a path. It hands on the page and all requests, unless a test makes it lie.
import { once } from "node:events";
import { createServer, request, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";

/** The kinds of questions and replies (docs/spec/formats.md, "Light wallets"). */
export const kinds = ["network", "status", "headers", "payments", "submit", "refusal", "servers"] as const;
export type Kind = (typeof kinds)[number];
/** A question's kind and fields follow the version and the genesis hash. */
export const kindAt = 33;
export const refusal = (rule: string): Buffer => Buffer.concat([Buffer.of(1, 5, 6, rule.length), Buffer.from(rule)]);
const path = "/club";

/** Gives the reply to a question: `honest` asks the node. With null it cuts the connection. */
export type Conduct = (kind: Kind, honest: () => Promise<Buffer>, fields: Buffer) => Promise<Buffer | null>;
export const honestly: Conduct = (_, honest) => honest();
export const silence = new Promise<never>(() => undefined);

export class Front {
  url = "";
  conduct = honestly;
  /** The different payments that wallets have handed in, in hexadecimal. */
  readonly submitted = new Set<string>();
  /** The size of each file that it has handed on, as it was sent. */
  readonly fileBytes = new Map<string, number>();
  /** The number of questions that are open. */
  held = 0;
  /** If set, it serves the page as that of another release, whose files have this hash of 24 digits. */
  release = "";
  private readonly node: string;
  private version = "";
  private readonly server = createServer((asked, response) => void this.serve(asked, response).catch(() => response.destroy()));

  private constructor(node: string) {
    this.node = node;
  }

  static async start(node: string, host = "127.0.0.1"): Promise<Front> {
    const front = new Front(node);
    await once(front.server.listen(0, host), "listening");
    front.url = `http://${host}:${(front.server.address() as AddressInfo).port}${path}`;
    return front;
  }

  /** Gives a link to the node as one to this server. */
  readonly linkOf = (link: string): string => link.replace(this.node, this.url);

  readonly end = (): void => {
    this.server.closeAllConnections();
    this.server.close();
  };

  /** The page keeps its length. */
  private asRelease(page: Buffer): Buffer {
    return Buffer.from(page.toString().replace(/\?v=\w+/g, (own) => ((this.version = own), `?v=${this.release}`)));
  }

  private async serve(asked: IncomingMessage, response: ServerResponse): Promise<void> {
    const body = await buffer(asked);
    const { method, url = "" } = asked;
    const forward = async (): Promise<IncomingMessage> => {
      const sent = request(this.node + url.slice(path.length).replace(/\?v=\w+/, (own) => (own === `?v=${this.release}` ? this.version : own)), { method, headers: { "accept-encoding": "gzip" } }).end(body);
      response.once("close", () => sent.on("error", () => undefined).destroy());
      return ((await once(sent, "response")) as IncomingMessage[])[0];
    };
    if (!url.startsWith(`${path}/`)) return void response.writeHead(404).end();
    if (method !== "POST") {
      const file = await forward();
      const isPage = this.release !== "" && file.headers["content-type"]?.startsWith("text/html");
      const content = isPage ? this.asRelease(await buffer(file)) : await buffer(file);
      this.fileBytes.set(url, content.length);
      response.writeHead(file.statusCode ?? 502, { ...file.headers, ...(isPage && { etag: `"${this.release}"` }) });
      return void response.end(content);
    }
    this.held += 1;
    response.once("close", () => (this.held -= 1));
    const kind = kinds[body[kindAt]];
    if (kind === "submit") this.submitted.add(body.toString("hex"));
    const reply = await this.conduct(kind, async () => buffer(await forward()), body.subarray(kindAt + 1));
    if (reply) response.writeHead(200, { "access-control-allow-origin": "*" }).end(reply);
    else response.destroy();
  }
}
