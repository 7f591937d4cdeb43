// SPDX-License-Identifier: Apache-2.0
// Drives Firefox by WebDriver BiDi (https://www.w3.org/TR/webdriver-bidi/). Playwright can drive only its own build.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { scratchFolder } from "../browser/program";
import "../browser_globals";

/**
 * No other machine can be reached, not even by what Firefox does of its own accord: it resolves no name, and sends all
 * but requests for 127.0.0.1 to a proxy on this port, which closes each connection.
 */
const offline = (port: number): Record<string, unknown> => ({
  "network.dns.disabled": true,
  "network.trr.mode": 5,
  "network.proxy.type": 1,
  "network.proxy.http": "127.0.0.1",
  "network.proxy.http_port": port,
  "network.proxy.ssl": "127.0.0.1",
  "network.proxy.ssl_port": port,
  "network.proxy.failover_direct": false,
  "network.proxy.allow_bypass": false,
  "network.captive-portal-service.enabled": false,
  "network.connectivity-service.enabled": false,
});

/** Firefox starts faster without these. */
const lean = { "dom.ipc.processPrelaunch.enabled": false, "browser.newtabpage.enabled": false, "browser.newtab.preload": false };

interface Message {
  type: "success" | "error" | "event";
  id?: number;
  result?: unknown;
  message?: string;
  params?: { request?: { url: string }; level?: string; text?: string };
}

export class Firefox {
  /** The addresses that the page has asked for. */
  readonly requests: string[] = [];
  /** The errors in the page's console. */
  readonly errors: string[] = [];
  readonly end: () => Promise<void>;
  private readonly socket: WebSocket;
  private readonly waiting = new Map<number, (message: Message) => void>();
  private lastId = 0;
  private context = "";

  private constructor(address: string, end: () => Promise<void>) {
    this.end = end;
    this.socket = new WebSocket(`${address}/session`);
    this.socket.onmessage = ({ data }: MessageEvent<string>) => this.receive(JSON.parse(data) as Message);
    this.socket.onclose = () => this.waiting.forEach((answer) => answer({ type: "error", message: "Firefox has ended" }));
  }

  /** The variable FIREFOX may name the program. */
  static async start(): Promise<Firefox> {
    const profile = scratchFolder();
    const proxy = createServer((socket) => socket.destroy());
    await once(proxy.listen(0, "127.0.0.1").unref(), "listening");
    const preferences = Object.entries({ ...offline((proxy.address() as AddressInfo).port), ...lean });
    writeFileSync(join(profile, "user.js"), preferences.map(([key, value]) => `user_pref("${key}", ${JSON.stringify(value)});\n`).join(""));
    const flags = ["--headless", "--no-remote", "--remote-debugging-port", "0", "--profile", profile, "about:blank"];
    const env = { ...process.env, HOME: profile };
    const child = spawn(process.env.FIREFOX ?? "firefox-esr", flags, { env, stdio: ["ignore", "ignore", "pipe"] });
    const ended = once(child, "exit");
    const end = async (): Promise<void> => {
      child.kill();
      await ended;
    };
    for await (const line of createInterface({ input: child.stderr })) {
      const address = /ws:\S+/.exec(line)?.[0];
      if (!address) continue;
      const firefox = new Firefox(address, end);
      await firefox.connect().catch(async (error: unknown) => {
        await end();
        throw error;
      });
      child.stderr.resume();
      return firefox;
    }
    throw new Error("Firefox ended before it printed the address of WebDriver BiDi");
  }

  /** Runs this function in each page that is opened from now on, before the page's own script. */
  async prepare(steps: () => void): Promise<void> {
    await this.send("script.addPreloadScript", { functionDeclaration: steps.toString() });
  }

  async open(url: string): Promise<void> {
    this.requests.length = 0;
    await this.send("browsingContext.navigate", { context: this.context, url, wait: "complete" });
  }

  /** Runs this function in the page. Arguments and result travel as JSON. */
  async evaluate<Value, Values extends unknown[]>(steps: (...values: Values) => Value | Promise<Value>, ...values: Values): Promise<Value> {
    const { result, exceptionDetails } = await this.send<{ result: { value: string }; exceptionDetails?: { text: string } }>(
      "script.callFunction",
      {
        functionDeclaration: `async (json) => JSON.stringify({ value: await (${steps.toString()})(...JSON.parse(json)) })`,
        arguments: [{ type: "string", value: JSON.stringify(values) }],
        target: { context: this.context },
        awaitPromise: true,
      },
    );
    if (exceptionDetails) throw new Error(exceptionDetails.text);
    return (JSON.parse(result.value) as { value: Value }).value;
  }

  /** Gives the page this size in CSS pixels. */
  async resize(width: number, height: number): Promise<void> {
    await this.send("browsingContext.setViewport", { context: this.context, viewport: { width, height } });
  }

  async screenshot(path: string): Promise<void> {
    const { data } = await this.send<{ data: string }>("browsingContext.captureScreenshot", { context: this.context });
    writeFileSync(path, data, "base64");
  }

  private async connect(): Promise<void> {
    await once(this.socket, "open");
    await this.send("session.new", { capabilities: {} });
    const { contexts } = await this.send<{ contexts: { context: string }[] }>("browsingContext.getTree", {});
    this.context = contexts[0].context;
    await this.send("session.subscribe", { events: ["network.beforeRequestSent", "log.entryAdded"], contexts: [this.context] });
  }

  private async send<Result>(method: string, params: object): Promise<Result> {
    const id = (this.lastId += 1);
    this.socket.send(JSON.stringify({ id, method, params }));
    const { type, result, message } = await new Promise<Message>((answer) => this.waiting.set(id, answer));
    if (type === "error") throw new Error(`${method}: ${message}`);
    return result as Result;
  }

  private receive(message: Message): void {
    const { id, params } = message;
    if (id !== undefined) this.waiting.get(id)?.(message);
    else if (params?.request) this.requests.push(params.request.url);
    else if (params?.level === "error") this.errors.push(params.text ?? "");
  }
}
