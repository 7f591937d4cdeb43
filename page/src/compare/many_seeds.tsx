// SPDX-License-Identifier: Apache-2.0
// What an attack does on average, apart from the luck of one seed.
import { type ReactNode, useMemo } from "react";
import type { Measure } from "#messages/run";
import { commonRange, intervalText, measureText } from "../estimates";
import { Warnings } from "../figures/warnings";
import { useSweeps } from "../sweeps";
import { counted, sentence } from "../texts";
import type { ViewProps } from "../view";
import { EstimateCell } from "./estimate_cell";

const seeds = 100;

/** The cells of the control and of the attack. They become one where the difference may be luck. */
function HonestAndAttack({ shown, control, unit }: Measure): ReactNode {
  const common = control && commonRange(control, shown);
  if (common) {
    return (
      <td className="estimate" colSpan={2}>
        no clear difference <small>{common.interval && `both within ${intervalText(common, unit)}`}</small>
      </td>
    );
  }
  return (
    <>
      {control ? <EstimateCell estimate={control} unit={unit} /> : <td />}
      <EstimateCell estimate={shown} unit={unit} />
    </>
  );
}

export function ManySeeds({ choice }: ViewProps): ReactNode {
  const { sweeps, failure } = useSweeps(useMemo(() => [{ ...choice, seeds }], [choice]));
  const sweep = sweeps.at(0);
  return (
    <section className="card many-seeds" aria-busy={!sweep?.isOver && !failure}>
      <h2>
        Over {sweep?.seeds ? counted(sweep.seeds, "seed") : "many seeds"}
        {!sweep?.isOver && !failure && " …"}
      </h2>
      {failure && <p role="alert">{`${sentence(failure.what)} ${sentence(failure.advice)}`}</p>}
      <Warnings warnings={sweep?.warnings} />
      <table className="estimates">
        <thead>
          <tr>
            <td />
            <th scope="col">honest</th>
            <th scope="col">attack</th>
            <th scope="col">theory</th>
          </tr>
        </thead>
        <tbody>
          {sweep?.measures.map((measure) => (
            <tr key={measure.name}>
              <th scope="row">{measure.meaning}</th>
              <HonestAndAttack {...measure} />
              <td>{measure.theory !== undefined && measureText(measure.theory, measure.unit)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <p className="soft small">
        Means, with intervals of 95 % confidence. Two means are shown only if their intervals do not overlap.
        {sweep && sweep.failed > 0 && ` Left out: ${counted(sweep.failed, "seed")} whose run broke off.`}
      </p>
    </section>
  );
}
