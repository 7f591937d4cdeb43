// SPDX-License-Identifier: Apache-2.0
// Reads a node.py as editors save it.
import { markedEncoding } from "../../src/files/own_file";

const bytesMax = 1_000_000;
const declaration = /^((?:#.*\r?\n|\r?\n)?#.*?coding[:=] *)([-\w.]+)/;

/** A text is in UTF-8, unless a byte order mark or Python's comment `coding:` (PEP 263) names another encoding. */
function decoded(bytes: Uint8Array): string {
  const named = declaration.exec(new TextDecoder("utf-8", { ignoreBOM: true }).decode(bytes))?.[2].replace(/^latin-1$/i, "latin1");
  try {
    return new TextDecoder(named ?? markedEncoding(bytes), { fatal: true }).decode(bytes);
  } catch {
    throw new Error(`It is not in ${named ?? "UTF-8"}. Save it as UTF-8.`);
  }
}

/** Gives the text with line feeds. The page saves UTF-8, so a declared encoding (PEP 263) becomes that. Throws the reason of a refusal. */
export async function readSource(file: File): Promise<string> {
  if (file.size > bytesMax) throw new Error("It has more than 1 MB.");
  const text = decoded(new Uint8Array(await file.arrayBuffer())).replace(/\r\n?/g, "\n");
  if (text.includes("\0")) throw new Error("It is not text in UTF-8.");
  if (text.trim() === "") throw new Error("It is empty.");
  return text.replace(declaration, "$1utf-8");
}
