// SPDX-License-Identifier: Apache-2.0
/** A browser may read the file only after it has asked the visitor where to put it. */
const keptMilliseconds = 120_000;

/** Lets the browser save this as a file. */
export function download(content: Blob, name: string): void {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(content);
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), keptMilliseconds);
}
