// SPDX-License-Identifier: Apache-2.0
// Reads a node.py as editors save it.
const bytesMax = 1_000_000;

/** UTF-16 shows by its byte order mark, or by the zero in its first character. What is no UTF-8 counts as Latin-1. */
function decoded(bytes: Uint8Array): string {
  const [first, second] = bytes;
  if ((first === 0xff && second === 0xfe) || second === 0) return new TextDecoder("utf-16le").decode(bytes);
  if ((first === 0xfe && second === 0xff) || first === 0) return new TextDecoder("utf-16be").decode(bytes);
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    return new TextDecoder("windows-1252").decode(bytes);
  }
}

/** Gives the text with line feeds. The page saves UTF-8, so a declared encoding (PEP 263) becomes that. Throws the reason of a refusal. */
export async function readSource(file: File): Promise<string> {
  if (file.size > bytesMax) throw new Error("It has more than 1 MB.");
  const text = decoded(new Uint8Array(await file.arrayBuffer())).replace(/\r\n?/g, "\n");
  if (text.includes("\0")) throw new Error("It is not text.");
  if (text.trim() === "") throw new Error("It is empty.");
  return text.replace(/^((?:#.*\n|\n)?#.*?coding[:=] *)[-\w.]+/, "$1utf-8");
}
