// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import type { Failure } from "#messages/run";
import { translated } from "./language/say";

/** Says what went wrong, and what the visitor can do. The children are buttons. */
export function Problem({ failure, children }: { failure: Failure; children: ReactNode }): ReactNode {
  const { what, advice } = translated(failure);
  return (
    <section className="card problem" role="alert">
      <h2>{what}</h2>
      <p>{advice}</p>
      <p className="problem-buttons">{children}</p>
    </section>
  );
}
