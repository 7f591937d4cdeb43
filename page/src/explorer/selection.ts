// SPDX-License-Identifier: Apache-2.0
// The address's fragment names what is shown in detail, so that links, bookmarks and the back button work:
// #block=HASH, #payment=ID&block=HASH, #address=ADDRESS

export type Selection =
  | { kind: "block"; hash: string }
  /** `block` has the payment. Null if it waits for one, or if the node has to look for it. */
  | { kind: "payment"; id: string; block: string | null }
  | { kind: "address"; address: string }
  | null;

export function readSelection(fragment: string): Selection {
  const values = new URLSearchParams(fragment.replace(/^#/, ""));
  const [id, hash, address] = ["payment", "block", "address"].map((name) => values.get(name) ?? "");
  if (id) return { kind: "payment", id, block: hash || null };
  if (hash) return { kind: "block", hash };
  return address ? { kind: "address", address } : null;
}

const fragment = (values: Record<string, string>): string => `#${new URLSearchParams(values).toString()}`;

export const linkToBlock = (hash: string): string => fragment({ block: hash });
export const linkToAddress = (address: string): string => fragment({ address });
export const linkToPayment = (payment: string, block: string | null): string =>
  fragment(block === null ? { payment } : { payment, block });
