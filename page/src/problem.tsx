// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import type { Failure } from "./protocol";

/** Says what went wrong, and what the visitor can do. The children are buttons. */
export function Problem({ failure, children }: { failure: Failure; children: ReactNode }): ReactNode {
  return (
    <section className="card problem" role="alert">
      <h2>{failure.what}</h2>
      <p>{failure.advice}</p>
      <p className="problem-buttons">{children}</p>
    </section>
  );
}
