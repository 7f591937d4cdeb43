// SPDX-License-Identifier: Apache-2.0
// What the difficulty does to the time between blocks and to forks, measured in this network over many seeds.
import { type ReactNode, useMemo } from "react";
import { EstimateCell } from "../compare/estimate_cell";
import { withSetting } from "../laboratory/settings";
import { useSweeps } from "../sweeps";
import { sentence } from "../texts";
import type { ViewProps } from "../view";
import { blocks, difficultiesOf, experimentOf, key, seeds } from "./experiment";
import "./mining.css";

export function Difficulty({ run, choice: shown, restart }: ViewProps): ReactNode {
  // An easier target would otherwise lower the hash rate, and the run would not have the times of its line.
  const { hashRate } = run.world;
  const choice = useMemo(() => ({ ...shown, settings: withSetting(shown.settings, "mining.hash_rate", `${Math.round(hashRate)}`) }), [shown, hashRate]);
  const { all, own } = useMemo(() => difficultiesOf(run.world), [run.world]);
  const { sweeps, failure } = useSweeps(useMemo(() => all.map((hashes) => experimentOf(choice, hashes)), [all, choice]));
  const done = all.map((_, index) => (sweeps.at(index)?.isOver ? sweeps[index] : undefined));
  // A large network gets fewer seeds, and a run may break off.
  const fewest = Math.min(seeds, ...done.flatMap((sweep) => (sweep?.seeds ? [sweep.seeds] : [])));
  return (
    <section className="card difficulty">
      <table className="estimates" aria-busy={!failure && done.includes(undefined)}>
        <thead>
          <tr>
            <th scope="col">attempts for a block</th>
            <th scope="col">time between blocks</th>
            <th scope="col">blocks lost in forks</th>
          </tr>
        </thead>
        <tbody>
          {all.map((hashes, index) => (
            <tr key={hashes}>
              <td>
                <button
                  type="button"
                  aria-pressed={hashes === own}
                  className={hashes === own ? "primary" : ""}
                  onClick={() => restart({ ...choice, actions: [], settings: withSetting(choice.settings, key, `${hashes}`) })}
                >
                  {hashes.toLocaleString("en")}
                </button>
              </td>
              {["block_seconds", "stale_share"].map((name) => {
                const sweep = done[index];
                const measure = sweep?.measures.find((one) => one.name === name);
                return measure ? <EstimateCell key={name} estimate={measure.shown} unit={measure.unit} /> : <td key={name}>{sweep ? "no result" : "…"}</td>;
              })}
            </tr>
          ))}
        </tbody>
      </table>
      {failure && <p role="alert">{`${sentence(failure.what)} ${sentence(failure.advice)}`}</p>}
      <p className="soft small">
        Press a number to run with that difficulty. Each line is the mean of {fewest < seeds && `${fewest} to `}
        {seeds} runs of {blocks} blocks in this network, in which all mine without a pause, with an interval of 95 % confidence.
        The time counts lost blocks too.
      </p>
    </section>
  );
}
