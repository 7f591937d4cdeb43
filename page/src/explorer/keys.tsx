// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";

/** The public keys of signers, shortened as in a node's advice. */
export function Keys({ keys }: { keys: string[] }): ReactNode {
  return keys.map((key) => (
    <code key={key} title={key}>
      {key.slice(0, 8)}{" "}
    </code>
  ));
}
