// SPDX-License-Identifier: Apache-2.0
// An Internet of network namespaces, with public machines, homes behind NAT, and pebble as its certificate authority. It needs root.
// No namespace has a cable to this host, so no packet leaves the world. Each machine runs a real `systemd --user`. Three commands
// that need a whole system are stand-ins: scp, `sudo apt install caddy`, and `loginctl enable-linger`.
import assert from "node:assert/strict";
import { execFile, execFileSync, spawn, type ChildProcess } from "node:child_process";
import { createHash, X509Certificate } from "node:crypto";
import { once } from "node:events";
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { chromium, type BrowserContext } from "playwright-core";
import { programPath, scratchFolder } from "../browser/program";
import { phoneSize } from "../wallet/phone";

const path = "/usr/sbin:/usr/bin:/sbin:/bin";
const run = (...words: string[]): string => execFileSync(words[0], words.slice(1), { encoding: "utf8", stdio: "pipe", env: { PATH: path } });

/** Tries until an attempt succeeds. Machines boot, and nodes dial again, so it waits longer than `eventually`. */
export async function atLast<Value>(attempt: () => Value | Promise<Value>): Promise<Value> {
  for (const start = Date.now(); ; await new Promise((done) => setTimeout(done, 300))) {
    try {
      return await attempt();
    } catch (error) {
      if (Date.now() - start > 120_000) throw error;
    }
  }
}

let places = 0;

/** A network namespace. */
class Place {
  readonly net = `bzw${process.pid}-${(places += 1)}`;
  address = "";
  private gateway = "";

  constructor(world: World) {
    run("ip", "netns", "add", this.net);
    world.atEnd(() => run("ip", "netns", "delete", this.net));
    this.ip("link set lo up");
  }

  readonly ip = (...lines: string[]): void => lines.forEach((line) => run("ip", "-n", this.net, ...line.split(" ")));
  readonly inside = (...words: string[]): string => run("ip", "netns", "exec", this.net, ...words);

  /** Plugs it into the bridge of another place. An address has the length of its prefix. */
  plug(other: Place, address: string, gateway: string): void {
    other.ip(`link add ${this.net.slice(3)} type veth peer name eth0 netns ${this.net}`, `link set ${this.net.slice(3)} master bridge up`);
    this.ip("link set eth0 up");
    this.gateway = gateway;
    this.move(address);
  }

  move(address: string): void {
    [this.address] = address.split("/");
    const isSix = address.includes(":");
    this.ip("address flush dev eth0 scope global", `address add ${address} dev eth0${isSix ? " nodad" : ""}`);
    if (!isSix) this.ip(`route replace default via ${this.gateway}`);
  }

  /** Drops what comes for these ports, as a firewall does. */
  close(...ports: number[]): void {
    this.inside("nft", `table inet wall { chain in { type filter hook input priority 0; iifname "eth0" tcp dport { ${ports.join(",")} } drop; }; }`);
  }

  readonly open = (): unknown => this.inside("nft", "delete table inet wall");
}

/** A home's router. It lets in only answers and forwarded ports, and has no NAT loopback. */
export class Router extends Place {
  constructor(world: World, address: string) {
    super(world);
    this.plug(world.internet, address, "198.18.0.1");
    this.ip("link add bridge type bridge", "address add 192.168.1.1/24 dev bridge", "link set bridge up");
    this.inside("sysctl", "net.ipv4.ip_forward=1");
    this.inside("nft", `table ip home { chain out { type nat hook postrouting priority 100; oifname "eth0" masquerade; }; chain ports { type nat hook prerouting priority -100; }; }`);
  }

  forward(machine: Machine, ...ports: number[]): void {
    for (const port of ports) this.inside("nft", `add rule ip home ports iifname eth0 tcp dport ${port} dnat to ${machine.address}`);
  }
}

export interface Outcome {
  code: number;
  /** Standard output and error, with single spaces between the words of a line. */
  text: string;
}

export class Machine extends Place {
  readonly home: string;
  readonly disk: string;
  log = "";
  private readonly env: Record<string, string>;
  private first: ChildProcess | undefined;

  constructor(world: World, name: string, address: string, router?: Router) {
    super(world);
    this.plug(router ?? world.internet, address, router ? "192.168.1.1" : "198.18.0.1");
    this.disk = join(world.folder, name);
    this.home = join(this.disk, "home");
    for (const folder of ["home", "caddy", "linger"]) mkdirSync(join(this.disk, folder), { recursive: true });
    writeFileSync(join(this.home, "password"), "correct horse\n");
    this.env = { PATH: `${world.folder}/bin:${path}`, HOME: this.home, XDG_RUNTIME_DIR: "/run/user/0", DISK: this.disk, WORLD: world.folder, GROUP: `${world.groups}/${name}` };
    world.atEnd(() => this.cutPower());
  }

  async boot(logsIn = false): Promise<this> {
    this.ip("link set eth0 up");
    const enter = `mkdir -p $GROUP && echo 0 > $GROUP/cgroup.procs && exec unshare --cgroup --mount --pid --fork --kill-child --mount-proc sh ${resolve("test/anywhere/boot.sh")}`;
    const env = { ...this.env, LOGS_IN: logsIn ? "yes" : "" };
    const first = (this.first = spawn("setpriv", ["--pdeathsig", "KILL", "nsenter", `--net=/run/netns/${this.net}`, "sh", "-c", enter], { env, stdio: "pipe" }));
    this.log = "";
    for (const stream of [first.stdout, first.stderr]) stream.on("data", (text: Buffer) => (this.log += text.toString()));
    await atLast(() => assert.match(this.log, /booted/));
    if (logsIn) await atLast(() => this.good("systemctl --user show-environment"));
    return this;
  }

  /** Ends all its processes at once. Nothing answers at its address any more. */
  async cutPower(): Promise<void> {
    if (!this.first) return;
    this.inside("nft", "table inet off { chain in { type filter hook input priority 0; policy drop; }; chain out { type filter hook output priority 0; policy drop; }; }");
    const ended = once(this.first, "close");
    this.first.kill("SIGKILL");
    this.first = undefined;
    await ended;
    this.inside("ss", "--kill", "--all", "--tcp");
  }

  powerOn(): Promise<this> {
    this.inside("nft", "delete table inet off");
    return this.boot();
  }

  private words(line: string): string[] {
    const [init] = readFileSync(`/proc/${this.first?.pid}/task/${this.first?.pid}/children`, "utf8").split(" ");
    return ["--target", init, "--net", "--mount", "--pid", "--cgroup", "setsid", "sh", "-c", `cd && ${line}`];
  }

  /** Runs a command line in the user's home folder. */
  type(line: string): Promise<Outcome> {
    return new Promise((done) => {
      const child = execFile("nsenter", this.words(`{ ${line}\n} 2>&1`), { env: this.env, timeout: 120_000 }, (error, text) => done({ code: error ? Number(error.code) : 0, text: text.replace(/ +/g, " ") }));
      child.stdin?.end();
    });
  }

  async good(line: string): Promise<string> {
    const { code, text } = await this.type(line);
    assert.equal(code, 0, `${line}\n${text}`);
    return text;
  }

  /** Waits until `bezant status` says all this, and gives its words. */
  says(code: number, ...patterns: RegExp[]): Promise<string> {
    return atLast(async () => {
      const status = await this.type("bezant status");
      const text = status.text.replace(/\s+/g, " ").trim();
      for (const pattern of patterns) assert.match(text, pattern);
      assert.equal(status.code, code, text);
      return text;
    });
  }

  /** Leaves `bezant club chess` running as in a terminal, and gives its invitation. */
  async runClub(flags = ""): Promise<string> {
    await this.good(`bezant club chess ${flags} >terminal 2>&1 & echo $! >terminal.pid`);
    return this.invitation();
  }

  readonly pressCtrlC = (): Promise<string> => this.good("kill $(cat terminal.pid) && while [ -e chess/rpc.address ]; do sleep 0.1; done");
  readonly ask = async <Answer>(method: string): Promise<Answer> => JSON.parse(await this.good(`bezant rpc ${method}`)) as Answer;
  readonly invitation = (): Promise<string> => atLast(async () => (await this.ask<{ invitation: string }>("getinvitation")).invitation);
  readonly key = async (): Promise<string> => (await this.ask<{ key: string }>("getsigninginfo")).key;
}

export class World {
  readonly folder = scratchFolder();
  readonly internet: Place;
  /** The control group that has those of the machines. */
  readonly groups: string;
  private readonly endings: (() => unknown)[] = [];
  private readonly names = new Map<string, string>();
  private issuer = "";

  constructor() {
    this.groups = `${run("findmnt", "--noheadings", "--first-only", "--types", "cgroup2", "--output", "TARGET").trim()}/bezant-${process.pid}-${places}`;
    mkdirSync(this.groups);
    this.atEnd(() => atLast(() => run("find", this.groups, "-depth", "-type", "d", "-delete")));
    this.internet = new Place(this);
    this.internet.ip("link add bridge type bridge", "address add 198.18.0.1/16 dev bridge", "address add 2001:db8::1/64 dev bridge nodad", "link set bridge up");
    this.internet.inside("sysctl", "net.ipv4.ip_forward=0");
    for (const folder of ["bin", "certs"]) mkdirSync(this.file(folder));
    writeFileSync(this.file("resolv.conf"), "nameserver 127.0.0.1\n");
    this.name("acme.example", "198.18.0.1");
    this.name("acme.example ", "2001:db8::1");
    symlinkSync(resolve(programPath()), this.file("bin/bezant"));
    const settings = "{\n\tcert_issuer acme https://acme.example:14000/dir\n}\n";
    writeFileSync(this.file("Caddyfile"), settings + readFileSync("/etc/caddy/Caddyfile", "utf8"));
    const standIns = {
      scp: 'cp "$1" "$WORLD/${2%%.*}/home/"',
      sudo: '[ "$*" = "apt install caddy" ] && cp $WORLD/Caddyfile /etc/caddy && caddy start --config /etc/caddy/Caddyfile >$DISK/caddy.log 2>&1',
      loginctl: '[ "$2" = enable-linger ] && touch /var/lib/systemd/linger/$3',
    };
    for (const [name, line] of Object.entries(standIns)) writeFileSync(this.file(`bin/${name}`), `#!/bin/sh\n${line}\n`, { mode: 0o755 });
  }

  readonly file = (name: string): string => join(this.folder, name);
  readonly atEnd = (ending: () => unknown): unknown => this.endings.unshift(ending);

  async end(): Promise<void> {
    for (const ending of this.endings) await ending();
  }

  /** Lets a name lead to an address on all machines at once. */
  name(name: string, address: string): void {
    this.names.set(name, address);
    const lines = ["127.0.0.1 localhost", ...[...this.names].map(([each, at]) => `${at} ${each}`)];
    writeFileSync(this.file("hosts"), `${lines.join("\n")}\n`);
  }

  /** Gives the words that run a program in a place, with the names of this world. */
  private within({ net }: Place): string[] {
    const mounts = ["hosts", "resolv.conf"].map((name) => `mount --bind ${this.file(name)} /etc/${name}`).join(" && ");
    return ["setpriv", "--pdeathsig", "KILL", "nsenter", `--net=/run/netns/${net}`, "unshare", "--mount", "sh", "-c", `${mounts} && exec "$@"`, "-"];
  }

  /** Starts pebble, which checks each name at its ports 80 or 443. The machines trust nobody else. */
  async startAuthority(): Promise<void> {
    const [certificate, privateKey] = [this.file("acme.crt"), this.file("acme.key")];
    const subject = ["-subj", "/CN=acme.example", "-addext", "subjectAltName=DNS:acme.example"];
    run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", ...subject, "-keyout", privateKey, "-out", certificate);
    const pebble = { listenAddress: ":14000", managementListenAddress: "127.0.0.1:15000", certificate, privateKey, httpPort: 80, tlsPort: 443 };
    writeFileSync(this.file("pebble.json"), JSON.stringify({ pebble }));
    const [program, ...words] = [...this.within(this.internet), "pebble", "-config", this.file("pebble.json")];
    const authority = spawn(program, words, { env: { PATH: path, PEBBLE_VA_NOSLEEP: "1", PEBBLE_WFE_NONCEREJECT: "0" }, stdio: "ignore" });
    this.atEnd(() => authority.kill("SIGKILL"));
    const fetched = (name: string): string => this.internet.inside("curl", "--silent", "--fail", "--insecure", `https://127.0.0.1:15000/${name}/0`);
    writeFileSync(this.file("certs/ca-certificates.crt"), (await atLast(() => fetched("roots"))) + readFileSync(certificate, "utf8"));
    this.issuer = createHash("sha256").update(new X509Certificate(fetched("intermediates")).publicKey.export({ type: "spki", format: "der" })).digest("base64");
  }

  /** Starts a phone's browser behind a router. It accepts only pebble's certificates. */
  async browser(router: Router, address: string): Promise<BrowserContext> {
    const phone = new Place(this);
    phone.plug(router, address, "192.168.1.1");
    const words = [...this.within(phone), process.env.CHROMIUM ?? "/usr/bin/chromium"].map((word) => `'${word}'`).join(" ");
    const executablePath = this.file(`${phone.net}.sh`);
    writeFileSync(executablePath, `#!/bin/sh\nexec ${words} "$@"\n`, { mode: 0o755 });
    // Chromium's own resolver would read the names only once.
    const args = ["--no-proxy-server", "--disable-features=AsyncDns", `--ignore-certificate-errors-spki-list=${this.issuer}`];
    const browser = await chromium.launchPersistentContext(this.file(phone.net), { executablePath, args, ...phoneSize });
    this.atEnd(() => browser.close());
    return browser;
  }
}
