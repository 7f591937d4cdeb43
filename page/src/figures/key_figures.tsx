// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import type { Result } from "#messages/run";
import { titled } from "../laboratory/settings";
import type { Run } from "../moment";
import { SaveButton } from "../saving/save_button";
import { shareText } from "../texts";
import { Warnings } from "./warnings";

/** Numbers of the whole run, and how to repeat it. */
export function KeyFigures({ run, result }: { run: Run; result: Result }): ReactNode {
  const { blocks, payments, attack } = result;
  const rows: [string, string][] = [
    ["blocks found", numberText(blocks.mined)],
    ["on the main chain", numberText(blocks.mainChain)],
    ["stale", `${numberText(blocks.stale)}${blocks.mined > 0 ? ` (${shareText(blocks.stale / blocks.mined)})` : ""}`],
    ["payments made", numberText(payments.created)],
    ["confirmed", numberText(payments.confirmed)],
    ["refused", numberText(payments.rejected)],
    ["still waiting", numberText(payments.pending)],
  ];
  return (
    <>
      <Warnings warnings={result.warnings} />
      {attack && <AttackFigures attack={attack} />}
      <h2>{result.tips === 1 ? "All agree in the end" : `${result.tips} different chains in the end`}</h2>
      <p>
        {result.isBalanced
          ? "All balances add up to the money that was issued, to the last unit."
          : "The balances do not add up to the money that was issued."}
      </p>
      <table>
        <tbody>
          {rows.map(([what, value]) => (
            <tr key={what}>
              <th scope="row">{what}</th>
              <td>{value}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <h3>The same run again</h3>
      {result.command !== "" && <code className="command">{result.command}</code>}
      {result.needsScenarioFile && (
        <SaveButton path={`api/scenario?run=${run.number}`} file="scenario.toml">
          Save scenario.toml
        </SaveButton>
      )}
      <p className="small soft">
        seed {run.world.seed}, digest <code title={result.digest}>{result.digest.slice(0, 16)}…</code>
      </p>
    </>
  );
}

function AttackFigures({ attack }: { attack: NonNullable<Result["attack"]> }): ReactNode {
  return (
    <section>
      <h2>
        {titled(attack.name)}: the attack {attack.succeeded ? "succeeded" : "failed"}
      </h2>
      {attack.odds !== undefined && (
        <p>
          <b>By theory its chance is {shareText(attack.odds)}.</b>
        </p>
      )}
      <p>{attack.detail}</p>
      {attack.figures.length > 0 && (
        <table>
          <thead>
            <tr>
              <th>measured</th>
              <th>here</th>
              <th>by theory</th>
            </tr>
          </thead>
          <tbody>
            {attack.figures.map(({ meaning, value, theory }) => (
              <tr key={meaning}>
                <th scope="row">{meaning}</th>
                <td>{value}</td>
                <td>{theory}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </section>
  );
}

const numberText = (value: number): string => value.toLocaleString("en");
