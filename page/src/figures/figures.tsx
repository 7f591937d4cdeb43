// SPDX-License-Identifier: Apache-2.0
// What was measured in the whole run, as charts and numbers.
import type { ReactNode } from "react";
import { Boundary } from "../boundary";
import type { ViewProps } from "../view";
import { Chart } from "./chart";
import "./figures.css";
import { KeyFigures } from "./key_figures";

export function Figures({ run }: ViewProps): ReactNode {
  const { result, failure } = run;
  if (failure) return <Message title="The run broke off" text={`${failure.what} ${failure.advice}`} />;
  if (!result) {
    return (
      <Message
        title="The run is not over yet"
        text="Figures cover a whole run. They appear here as soon as all of it is simulated."
      />
    );
  }
  return (
    <div className="measured">
      <div className="charts">
        {result.figures.map((figure) => (
          <Boundary name="This chart" key={`${run.number} ${figure.name}`}>
            <Chart run={run.number} figure={figure} />
          </Boundary>
        ))}
        {result.figures.length === 0 && <p className="card">This run has no charts.</p>}
      </div>
      <aside className="card">
        <Boundary name="The key figures">
          <KeyFigures run={run} result={result} />
        </Boundary>
      </aside>
    </div>
  );
}

function Message({ title, text }: { title: string; text: string }): ReactNode {
  return (
    <section className="card message" role="status">
      <h2>{title}</h2>
      <p>{text}</p>
    </section>
  );
}
