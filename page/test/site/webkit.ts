// SPDX-License-Identifier: Apache-2.0
// Drives WebKitGTK's MiniBrowser by WebDriver (https://www.w3.org/TR/webdriver2/). Playwright can drive only its own build.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer, request, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { createInterface, type Interface } from "node:readline";
import type { Duplex } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import { scratchFolder } from "../browser/program";
import type { OtherHost } from "../class/other_host";
import { freePort } from "../free_port";
import { forwardUpgrade } from "../upgrade";

/** The browser uses no service of the user's desktop, and starts none that would outlive it. */
const noDesktop = {
  DBUS_SESSION_BUS_ADDRESS: "disabled:",
  DBUS_SYSTEM_BUS_ADDRESS: "disabled:",
  GIO_USE_VFS: "local",
  GSETTINGS_BACKEND: "memory",
  NO_AT_BRIDGE: "1",
};

async function listen(server: Server): Promise<number> {
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  return (server.address() as AddressInfo).port;
}

/**
 * No other machine can be reached: the browser sends every request to this proxy, which notes its address and forwards only
 * plain HTTP and WebSockets for 127.0.0.1.
 */
function loopbackProxy(requests: string[]): Server {
  const proxy = createServer((asked, response) => {
    const { url = "", method, headers } = asked;
    requests.push(url);
    if (!/^http:\/\/127\.0\.0\.1:\d+\//.test(url)) return void response.destroy();
    const forwarded = request(url, { method, headers }, (answer) => {
      answer.on("error", () => response.destroy()).pipe(response.writeHead(answer.statusCode ?? 502, answer.headers));
    });
    asked.pipe(forwarded).on("error", () => response.destroy());
  });
  proxy.on("upgrade", (asked, socket: Duplex) => {
    const { url = "" } = asked;
    requests.push(url);
    const [, port, path] = /^(?:http|ws):\/\/127\.0\.0\.1:(\d+)(\/.*)/.exec(url) ?? [];
    if (port) return forwardUpgrade(asked, socket, Number(port), path);
    socket.destroy();
  });
  return proxy.on("connect", ({ url = "" }, socket: Duplex) => {
    requests.push(url);
    socket.destroy();
  });
}

interface Child {
  lines: Interface;
  /** Rejects when the program and all that share its output have ended. */
  failure: Promise<never>;
  end: () => Promise<void>;
}

/** Starts a program that also ends if this process is killed. */
function launch(program: string, flags: string[], env: NodeJS.ProcessEnv): Child {
  const child = spawn("setpriv", ["--pdeathsig", "TERM", program, ...flags], { env, stdio: ["ignore", "pipe", "pipe"] });
  let complaints = "";
  child.stderr.on("data", (text: Buffer) => (complaints += text.toString()));
  const failure = once(child, "close").then(() => {
    throw new Error(`${program} has ended; tools/packages.txt names the packages that it needs\n${complaints}`);
  });
  const ended = failure.catch(() => undefined);
  const end = (): Promise<void> => {
    child.kill();
    return ended;
  };
  return { lines: createInterface({ input: child.stdout }), failure, end };
}

export class WebKit {
  /** The addresses that the page has asked the network for; of TLS only host and port. */
  readonly requests: string[] = [];
  /** The errors that `noteErrors` has seen until the last `evaluate`. */
  readonly errors: string[] = [];
  private readonly proxy: Server;
  private readonly children: Child[] = [];
  private address = "";

  private constructor() {
    this.proxy = loopbackProxy(this.requests);
  }

  /** The variable WEBKIT_DRIVER may name the program WebKitWebDriver. On another host it reaches only this one, and notes no requests. */
  static async start(other: OtherHost | null = null): Promise<WebKit> {
    const webkit = new WebKit();
    try {
      await webkit.startDriver(await webkit.startDisplay(), other);
      await webkit.connect(other === null);
      return webkit;
    } catch (error) {
      await webkit.end();
      throw error;
    }
  }

  /** The browser's processes end with their display. They share the driver's output, so this waits for them, too. */
  readonly end = async (): Promise<void> => {
    await Promise.all(this.children.map((child) => child.end()));
    this.proxy.close();
  };

  async open(url: string): Promise<void> {
    this.requests.length = 0;
    await this.send("url", { url });
    await this.evaluate(noteErrors);
  }

  /** Runs this function in the page. Arguments and result travel as JSON. */
  async evaluate<Value, Values extends unknown[]>(steps: (...values: Values) => Value | Promise<Value>, ...values: Values): Promise<Value> {
    const script = `const done = arguments[1];
      const answer = (outcome) => done(JSON.stringify({ ...outcome, errors: window.notedErrors?.splice(0) ?? [] }));
      (async () => answer({ value: await (${steps.toString()})(...JSON.parse(arguments[0])) }))()
        .catch((error) => answer({ error: String(error) }));`;
    const answer = await this.send<string>("execute/async", { script, args: [JSON.stringify(values)] });
    const { value, error, errors } = JSON.parse(answer) as { value: Value; error?: string; errors: string[] };
    this.errors.push(...errors);
    if (error !== undefined) throw new Error(error);
    return value;
  }

  /** Gives the page this size in CSS pixels. Throws if the window's toolbar, with about 450 pixels, is wider. */
  async resize(width: number, height: number): Promise<void> {
    const [barsWide, barsHigh] = await this.evaluate(() => Promise.resolve([outerWidth - innerWidth, outerHeight - innerHeight]));
    await this.send("window/rect", { width: width + barsWide, height: height + barsHigh });
    await this.evaluate(awaitSize, width, height);
  }

  async screenshot(path: string): Promise<void> {
    writeFileSync(path, await this.send<string>("screenshot"), "base64");
  }

  /** MiniBrowser has no headless mode, so it gets a display of its own. Gives the display's name. */
  private async startDisplay(): Promise<string> {
    const display = launch("Xvfb", ["-displayfd", "1", "-nolisten", "tcp", "-screen", "0", "2560x1600x24"], { PATH: process.env.PATH });
    this.children.push(display);
    const [number] = (await Promise.race([once(display.lines, "line"), display.failure])) as string[];
    return `:${number}`;
  }

  private async startDriver(display: string, other: OtherHost | null): Promise<void> {
    const port = await freePort();
    const env = { ...noDesktop, PATH: process.env.PATH, HOME: scratchFolder(), DISPLAY: display, LANG: "C.UTF-8" };
    const host = other?.phones ?? "127.0.0.1";
    const words = [process.env.WEBKIT_DRIVER ?? "WebKitWebDriver", `--host=${host}`, `--port=${port}`];
    const [program, ...flags] = other ? ["ip", "netns", "exec", other.name, ...words] : words;
    const driver = launch(program, flags, env);
    this.children.push(driver);
    this.address = `http://${host}:${port}`;
    while (!(await this.send("status").catch(() => false))) await Promise.race([sleep(20), driver.failure]);
  }

  private async connect(hasProxy: boolean): Promise<void> {
    const args = ["--automation", ...(hasProxy ? [`--proxy=http://127.0.0.1:${await listen(this.proxy)}`] : [])];
    const alwaysMatch = { acceptInsecureCerts: true, timeouts: { script: 240_000 }, "webkitgtk:browserOptions": { args } };
    const { sessionId } = await this.send<{ sessionId: string }>("session", { capabilities: { alwaysMatch } });
    this.address += `/session/${sessionId}`;
  }

  private async send<Result>(command: string, parameters?: object): Promise<Result> {
    const response = await fetch(`${this.address}/${command}`, parameters && { method: "POST", body: JSON.stringify(parameters) });
    const { value } = (await response.json()) as { value: Result & { error?: string; message?: string } };
    if (!response.ok) throw new Error(`${command}: ${value.error}: ${value.message}`);
    return value;
  }
}

/** Runs in the page once it is loaded, and so misses earlier errors. WebKitWebDriver has no access to the console. */
function noteErrors(): Promise<void> {
  if ("notedErrors" in window) return Promise.resolve();
  const errors: string[] = [];
  Object.assign(window, { notedErrors: errors });
  console.error = (...parts: unknown[]) => errors.push(parts.map(String).join(" "));
  addEventListener("error", ({ message }) => errors.push(message));
  addEventListener("unhandledrejection", ({ reason }) => errors.push(String(reason)));
  addEventListener("securitypolicyviolation", ({ violatedDirective, blockedURI }) => errors.push(`${violatedDirective}: ${blockedURI}`));
  return Promise.resolve();
}

/** Runs in the page, which learns its new size after the window. */
async function awaitSize(width: number, height: number): Promise<void> {
  const deadline = performance.now() + 10_000;
  while (innerWidth !== width || innerHeight !== height) {
    if (performance.now() > deadline) throw new Error(`the page has ${innerWidth} x ${innerHeight} pixels, not ${width} x ${height}`);
    await new Promise((done) => setTimeout(done, 20));
  }
}
