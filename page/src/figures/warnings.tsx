// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import { sentence } from "../texts";

/** What a reader must know before trusting the numbers beside it; nothing without a warning. */
export function Warnings({ warnings = [] }: { warnings: readonly string[] | undefined }): ReactNode {
  return warnings.map((warning) => (
    <p key={warning} className="run-warning">
      <b>Warning.</b> {sentence(warning)}
    </p>
  ));
}
