// SPDX-License-Identifier: Apache-2.0
// What an attack does on average, apart from the luck of one seed.
import { type ReactNode, useMemo } from "react";
import { Warnings } from "../figures/warnings";
import { measureText, useSweeps } from "../sweeps";
import { counted, sentence } from "../texts";
import type { ViewProps } from "../view";
import { EstimateCell } from "./estimate_cell";

const seeds = 100;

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
          {sweep?.measures.map(({ name, meaning, unit, shown, control, theory }) => (
            <tr key={name}>
              <th scope="row">{meaning}</th>
              {control ? <EstimateCell estimate={control} unit={unit} /> : <td />}
              <EstimateCell estimate={shown} unit={unit} />
              <td>{theory !== undefined && measureText(theory, unit)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <p className="soft small">
        Means, with intervals of 95 % confidence. Where two intervals overlap much, the difference may be luck.
        {sweep && sweep.failed > 0 && ` Left out: ${counted(sweep.failed, "seed")} whose run broke off.`}
      </p>
    </section>
  );
}
