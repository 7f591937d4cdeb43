// SPDX-License-Identifier: Apache-2.0
// The run beside its control: the same world with an honest attacker, or without what the visitor has done.
import { type ReactNode, useMemo } from "react";
import { Boundary } from "../boundary";
import { blockNames } from "../branches";
import { useTime } from "../clock";
import { attackChoice, titled } from "../laboratory/settings";
import { Replay, type Run } from "../moment";
import { NetworkPicture } from "../network/picture";
import { counted, sentence, timeText } from "../texts";
import type { ViewProps } from "../view";
import "./compare.css";
import { aimText, firstDifference, movedText, rowsOf, verdictText } from "./differences";
import { ManySeeds } from "./many_seeds";
import { controlOf, useOtherRun } from "./other_run";

export function Compare(props: ViewProps): ReactNode {
  const { run, choice, moment, names, selection, select } = props;
  const { run: control, failure } = useOtherRun(useMemo(() => controlOf(run, choice), [run, choice]));
  const isAttack = run.world.attack !== "";
  if (!isAttack && choice.actions.length === 0) return <NothingToCompare {...props} />;
  const problem = failure ?? control?.failure ?? (isAttack ? run.failure : undefined);
  return (
    <div className="comparison">
      {isAttack ? (
        <>
          <Boundary name="The verdict">
            <Verdict {...props} />
          </Boundary>
          <Boundary name="The table of many seeds">
            <ManySeeds {...props} />
          </Boundary>
        </>
      ) : (
        <section className="card differences">
          <h2>This seed: who happened to mine</h2>
          {control?.result && run.result ? (
            <Differences {...props} control={control} />
          ) : (
            <p className="soft" role="status">
              {(problem ?? run.failure) ? "A run broke off, so it has no result." : "What differs at the end is shown when both runs are over."}
            </p>
          )}
        </section>
      )}
      <section className="card half">
        <h2>{isAttack ? "Without the attack" : "Without you"}</h2>
        <p>{isAttack ? "The same hash rates and links. All are honest." : "Nobody does anything but what the seed plans."}</p>
        {control && <ControlPicture {...props} run={control} />}
        {!control && <p role="status">{problem ? `${sentence(problem.what)} ${sentence(problem.advice)}` : "This run is being simulated …"}</p>}
      </section>
      <section className="card half">
        <h2>{isAttack ? titled(run.world.attack) : "With what you have done"}</h2>
        <p>
          {!isAttack && `${counted(run.events.filter((event) => event.kind === "result" && event.isDone).length, "thing")} changed. `}
          {control?.result && run.result && <Parting {...props} control={control} />}
        </p>
        <NetworkPicture run={run} moment={moment} names={names} selection={selection} select={select} />
      </section>
    </div>
  );
}

/** What the attack sets out to do, and whether it did. */
function Verdict({ start, run }: ViewProps): ReactNode {
  const attack = run.result?.attack;
  return (
    <section className="card outcome" aria-busy={!run.isOver}>
      <p>{aimText(run, start.attacks)}</p>
      <h2>{attack ? verdictText(attack) : run.failure ? "The run broke off" : "The run is being simulated …"}</h2>
      {attack && (
        <>
          <p>{sentence(movedText(run))}</p>
          <p className="soft small detail">{sentence(attack.detail)}</p>
        </>
      )}
    </section>
  );
}

function Parting({ run, control, seek }: ViewProps & { control: Run }): ReactNode {
  const first = useMemo(() => firstDifference(control, run), [control, run]);
  if (first === null) return null;
  return (
    <button type="button" className="plain link" onClick={() => seek(first)}>
      The runs part at {timeText(first)}.
    </button>
  );
}

function ControlPicture({ run, moment, selection, select }: ViewProps): ReactNode {
  const replay = useMemo(() => new Replay(run), [run]);
  // The control has events of its own, between those of the run.
  const events = replay.eventsUntil(useTime(moment.at));
  const same = useMemo(() => replay.after(events), [replay, events]);
  return <NetworkPicture run={run} moment={same} names={blockNames(run)} selection={selection} select={select} />;
}

function Differences({ run, control, choice }: ViewProps & { control: Run }): ReactNode {
  const rows = useMemo(() => rowsOf(control, run, choice.actions), [control, run, choice]);
  return (
    <>
      <table>
        <thead>
          <tr>
            <th scope="col">at the end</th>
            <th scope="col">without you</th>
            <th scope="col">with you</th>
          </tr>
        </thead>
        <tbody>
          {rows.map(([what, before, after], index) => (
            <tr key={index}>
              <td>{what}</td>
              <td>{before}</td>
              <td>{after}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <p className="soft small">Any change deals the luck of mining anew, so one run says little about rewards.</p>
    </>
  );
}

function NothingToCompare({ run, choice, restart, move }: ViewProps): ReactNode {
  return (
    <section className="card message">
      <h2>Nothing to compare yet</h2>
      <p>
        This view shows the same run twice: without and with an attack, or without and with what you have done. Try an attack
        first, or do something with a participant.
      </p>
      <p className="buttons">
        <button type="button" className="primary" onClick={() => restart(attackChoice(run.world, choice, "majority"))}>
          Try a majority attack
        </button>
        <button type="button" onClick={() => move({ view: "network" })}>
          Back to the network
        </button>
      </p>
    </section>
  );
}
