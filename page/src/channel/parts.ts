// SPDX-License-Identifier: Apache-2.0
// Loads the parts of a site that site.html names. They lie beside it, or in it as data: URLs.
import { phrase, phrasedFailure } from "../language/phrase";
import { ProgramError, unfitBrowser } from "./channel";

/** Only the lab has Python and its library. */
type PartName = "worker" | "module" | "licences" | "python" | "library";

const linkTo = (part: PartName): HTMLLinkElement | null => document.querySelector(`link#${part}`);

/** Whether `bezant site` has written this page. Otherwise the program serves it. */
export const isSite = (): boolean => linkTo("module") !== null;

const folderOnDisk = phrasedFailure(
  phrase("This page needs a web server: a browser cannot load its other files from a disk."),
  phrase("Put the folder on a web server, or use the single file that “bezant site FILE.html” writes."),
);

function fileOf(part: PartName): string {
  const address = linkTo(part)?.getAttribute("href") ?? "data:";
  return address.startsWith("data:") ? `“${part}”` : address;
}

function missing(what: ReturnType<typeof phrase>): ProgramError {
  const advice = phrase("Reload the page. If it happens again, this copy of Bezant is incomplete. Ask for a new one.");
  return new ProgramError({ ...phrasedFailure(what, advice), offersReload: true });
}

const lacking = (feature: string): ProgramError => unfitBrowser(phrase("This browser cannot run the simulator: it has no {feature}.", { feature }));

/** Throws a ProgramError if the part cannot be loaded. */
export async function loadPart(part: PartName): Promise<ArrayBuffer> {
  const address = linkTo(part)?.href ?? "";
  if (address.startsWith("file:")) throw new ProgramError(folderOnDisk);
  const unreachable = (): never => {
    throw missing(phrase("The page cannot load {file}: the server does not answer.", { file: fileOf(part) }));
  };
  const response = await fetch(address).catch(unreachable);
  if (!response.ok) throw missing(phrase("The page cannot load {file}: the server answers with status {status}.", { file: fileOf(part), status: response.status }));
  return response.arrayBuffer().catch(unreachable);
}

const beginsWith = (bytes: ArrayBuffer, magic: string): boolean =>
  String.fromCharCode(...new Uint8Array(bytes.slice(0, magic.length))) === magic;

/** Some web servers unpack a .gz file on its way, so the bytes decide and not the name. */
async function loadUnpacked(part: PartName): Promise<ArrayBuffer> {
  const bytes = await loadPart(part);
  if (!beginsWith(bytes, "\x1f\x8b")) return bytes;
  if (typeof DecompressionStream === "undefined") throw lacking("DecompressionStream");
  return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"))).arrayBuffer().catch(() => {
    throw missing(phrase("The page cannot load {file}: it is damaged.", { file: fileOf(part) }));
  });
}

export async function compiledModule(part: PartName): Promise<WebAssembly.Module> {
  if (typeof WebAssembly === "undefined") throw lacking("WebAssembly");
  const bytes = await loadUnpacked(part);
  if (!beginsWith(bytes, "\0asm")) throw missing(phrase("The page cannot load {file}: it is not WebAssembly.", { file: fileOf(part) }));
  return WebAssembly.compile(bytes).catch((error: unknown) => {
    throw unfitBrowser(phrase("This browser cannot run the simulator: its WebAssembly is too old or switched off ({error}).", { error: String(error) }));
  });
}

/** What each worker is made of. */
export interface Code {
  /** A blob: URL, because a page that was opened from a disk can start no other worker. */
  script: string;
  module: WebAssembly.Module;
}

export async function loadCode(): Promise<Code> {
  const [module, script] = await Promise.all([compiledModule("module"), loadPart("worker")]);
  return { module, script: URL.createObjectURL(new Blob([script], { type: "text/javascript" })) };
}
