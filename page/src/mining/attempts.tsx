// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import type { Attempt } from "#messages/run";

/** A hash or a target. Its zeros at the start stand out, and it is cut off where there is no room. */
export function Digits({ hash }: { hash: string }): ReactNode {
  const zeros = /^0*/.exec(hash)?.[0] ?? "";
  return (
    <code className="digits" title={hash}>
      <b>{zeros}</b>
      {hash.slice(zeros.length)}
    </code>
  );
}

/** One line of the table of attempts. The child takes the place of the nonce. */
export function AttemptRow({ attempt, children }: { attempt?: Attempt; children?: ReactNode }): ReactNode {
  return (
    <tr className={attempt?.meetsTarget ? "meets" : ""}>
      <td>{children ?? attempt?.nonce.toLocaleString("en") ?? "\u00a0"}</td>
      <td>{attempt && <Digits hash={attempt.hash} />}</td>
      <td>{attempt && (attempt.meetsTarget ? "✓ a block" : "too large")}</td>
    </tr>
  );
}
