// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import type { Estimate, Measure } from "#messages/run";
import { intervalText, measureText } from "../estimates";

/** A mean over seeds, with its interval below it. */
export function EstimateCell({ estimate, unit }: { estimate: Estimate; unit: Measure["unit"] }): ReactNode {
  return (
    <td className="estimate">
      <b>{measureText(estimate.mean, unit)}</b> <small>{intervalText(estimate, unit)}</small>
    </td>
  );
}
