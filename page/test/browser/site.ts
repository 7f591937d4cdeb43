// SPDX-License-Identifier: Apache-2.0
// Lets `bezant site` write the page, and serves it as any web server would.
import { once } from "node:events";
import { readdirSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { extname, join } from "node:path";
import { command, scratchFolder } from "./program";

const subPath = "/a/course/";
const types: Record<string, string | undefined> = { ".html": "text/html", ".js": "text/javascript", ".css": "text/css" };

/** Writes the site to a folder, or to a single file if the name ends in ".html". Gives the path. */
export function writeSite(name = "site"): string {
  const path = join(scratchFolder(), name);
  command("site", path);
  return path;
}

export function partsOf(folder: string): Map<string, Buffer> {
  return new Map(readdirSync(folder).map((name) => [name, readFileSync(join(folder, name))]));
}

export interface Site {
  /** Where the page is, such as "http://127.0.0.1:40123/a/course/". */
  address: string;
  /** What is served. A test may change it. */
  parts: Map<string, Buffer>;
  /** The paths that were asked for. */
  asked: string[];
}

/** Serves the site from a sub-path, until this process ends. */
export async function serveSite(): Promise<Site> {
  const parts = partsOf(writeSite());
  const asked: string[] = [];
  const server = createServer(({ url = "", socket }, response) => {
    socket.unref();
    asked.push(url);
    const name = url.startsWith(subPath) ? url.slice(subPath.length) || "index.html" : "";
    response.writeHead(parts.has(name) ? 200 : 404, { "Content-Type": types[extname(name)] ?? "application/octet-stream" });
    response.end(parts.get(name));
  });
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  return { address: `http://127.0.0.1:${(server.address() as AddressInfo).port}${subPath}`, parts, asked };
}
