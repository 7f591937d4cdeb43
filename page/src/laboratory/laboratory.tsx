// SPDX-License-Identifier: Apache-2.0
// What the visitor can do with a participant at the moment that is shown.
import type { ReactNode } from "react";
import { timeText } from "../chain/texts";
import type { ParticipantNumber } from "../protocol";
import type { ViewProps } from "../view";
import { timeOf } from "./actions";
import { DoneList } from "./done_list";
import { FaultForm } from "./fault_form";
import "./laboratory.css";
import { PayForm } from "./pay_form";

export function Laboratory(props: ViewProps & { who: ParticipantNumber }): ReactNode {
  const { start, run, moment, act, who } = props;
  const { name } = run.world.participants[who];
  const at = timeOf(moment);
  const isRunning = moment.running[who];
  return (
    <section className="laboratory" aria-label="Laboratory">
      <h3>
        {start.kind === "nodes" ? "Now" : `At ${timeText(at)}`}, let {name}
      </h3>
      {isRunning ? (
        <PayForm key={who} {...props} />
      ) : (
        <p className="soft">{name} does not run at this moment. Restart it first.</p>
      )}
      {start.kind === "simulation" && (
        <>
          {isRunning && (
            <div className="laboratory-buttons">
              <button type="button" onClick={() => act({ kind: "mine", at, participant: who })}>
                Mine a block
              </button>
            </div>
          )}
          <FaultForm {...props} />
        </>
      )}
      <DoneList {...props} />
    </section>
  );
}
