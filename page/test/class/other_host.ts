// SPDX-License-Identifier: Apache-2.0
// A browser on another host: in a network namespace that has a cable to this one, and no other. That needs root.
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { chromium, type Browser } from "playwright-core";
import { scratchFolder } from "../browser/program";
import { openBrowser } from "../browser/visit";

const ip = (words: string): unknown => execFileSync("ip", words.split(" "), { stdio: "pipe" });

export interface OtherHost {
  /** The name of its namespace. */
  name: string;
  /** The address at which it reaches this host, and its own. */
  host: string;
  phones: string;
}

let made: OtherHost | null | undefined;
let scripts: string | undefined;

function makeHost(): OtherHost | null {
  const name = `bzc${process.pid}`;
  try {
    ip(`netns add ${name}`);
  } catch {
    return null;
  }
  process.once("exit", () => ip(`netns delete ${name}`));
  // RFC 2544 keeps these addresses for tests. Tests that run side by side need different subnets, so this uses all 16,384.
  const [host, phones] = [1, 2].map((last) => `198.19.${(process.pid >> 6) % 256}.${4 * (process.pid % 64) + last}`);
  ip(`link add ${name} type veth peer name room netns ${name}`);
  ip(`address add ${host}/30 dev ${name}`);
  ip(`link set ${name} up`);
  ip(`-n ${name} address add ${phones}/30 dev room`);
  ip(`-n ${name} link set room up`);
  ip(`-n ${name} link set lo up`);
  return { name, host, phones };
}

/** Gives the other host of this process; null without namespaces. */
export const otherHost = (): OtherHost | null => (made ??= makeHost());

/** Gives the browser, and the address at which it reaches this host. Without namespaces both are on this host. */
export async function browserOnOtherHost(): Promise<{ browser: Browser; host: string }> {
  const other = otherHost();
  if (!other) return { browser: await openBrowser(), host: "127.0.0.1" };
  const { name, host } = other;
  const executablePath = join((scripts ??= scratchFolder()), "chromium");
  writeFileSync(executablePath, `#!/bin/sh\nexec ip netns exec ${name} "${process.env.CHROMIUM ?? "/usr/bin/chromium"}" "$@"\n`, { mode: 0o755 });
  return { browser: await chromium.launch({ executablePath, args: ["--no-proxy-server"] }), host };
}
