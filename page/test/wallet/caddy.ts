// SPDX-License-Identifier: Apache-2.0
// Caddy in front of a node, by deploy/caddy/club.Caddyfile, with a certificate of its own making.
import { spawn, type ChildProcess } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Founder } from "./founder";

/** `host` is an address of this machine, with a port. */
export function startCaddy({ folder, server }: Pick<Founder, "folder" | "server">, host: string): ChildProcess {
  const site = readFileSync("../deploy/caddy/club.Caddyfile", "utf8").replace(/^pay\.example\.org/m, host).replaceAll("127.0.0.1:7434", new URL(server).host);
  writeFileSync(join(folder, "Caddyfile"), `{\n admin off\n local_certs\n skip_install_trust\n auto_https disable_redirects\n default_bind ${host.split(":")[0]}\n}\n${site}`);
  return spawn("caddy", ["run"], { cwd: folder, env: { PATH: process.env.PATH, HOME: folder }, stdio: "ignore" });
}
