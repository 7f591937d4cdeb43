// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import { sentence } from "../texts";
import type { NodeError } from "./node";

/** Why the node could not answer. If it keeps no index, also how to switch it on. */
export function Refused({ what, problem }: { what: string; problem: NodeError }): ReactNode {
  return (
    <section className="card" role="alert">
      <h2>{what}</h2>
      <p>{sentence(problem.message)}</p>
      {problem.needsIndex && (
        <p className="soft">
          Stop the node and start it again with <code>bezant node --index</code> and its other flags. It then reads its
          blocks once, and keeps the index up to date.
        </p>
      )}
    </section>
  );
}
