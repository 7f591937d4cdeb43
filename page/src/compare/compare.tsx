// SPDX-License-Identifier: Apache-2.0
// The same seed twice, side by side: without and with the attack, or what the visitor has done.
import { type ReactNode, useMemo } from "react";
import { counted, sentence, timeText } from "../chain/texts";
import { titled } from "../laboratory/settings";
import { blockNames, Replay, type Run } from "../moment";
import { NetworkPicture } from "../network/picture";
import type { ViewProps } from "../view";
import "./compare.css";
import { firstDifference, rowsOf } from "./differences";
import { differenceOf, useOtherRun } from "./other_run";

export function Compare(props: ViewProps): ReactNode {
  const { start, run, choice, moment, names, selection, select } = props;
  const difference = start.kind === "simulation" ? differenceOf(run, choice) : null;
  const { run: plain, failure } = useOtherRun(difference?.choice ?? null);
  const isAttack = difference?.what === "attack";
  if (!difference) return <NothingToCompare {...props} />;
  return (
    <div className="comparison">
      <section className="card half">
        <h2>{isAttack ? "Without the attack" : "Without you"}</h2>
        <p>{isAttack ? "All participants are honest." : "Nobody does anything but what the seed plans."}</p>
        {plain && <PlainPicture {...props} run={plain} />}
        {!plain && (
          <p role="status">{failure ? `${failure.what} ${failure.advice}` : "This run is being simulated …"}</p>
        )}
      </section>
      <section className="card half">
        <h2>{isAttack ? titled(run.world.attack) : "With what you have done"}</h2>
        <p>{isAttack ? attackText(props) : `${counted(choice.actions.length, "thing")} changed.`}</p>
        <NetworkPicture run={run} moment={moment} names={names} selection={selection} select={select} />
      </section>
      <section className="card differences">
        {plain && <Differences {...props} plain={plain} isAttack={isAttack} />}
      </section>
    </div>
  );
}

function attackText({ start, run }: ViewProps): string {
  const meaning = start.attacks.find(({ name }) => name === run.world.attack)?.meaning ?? "";
  const attacker = run.world.participants.find(({ isAttacker }) => isAttacker)?.name;
  return attacker ? `${attacker} tries to ${meaning.replace(/^to /, "")}.` : sentence(meaning);
}

function PlainPicture({ run, moment, selection, select }: ViewProps): ReactNode {
  const replay = useMemo(() => new Replay(run), [run]);
  const names = useMemo(() => blockNames(run.blocks), [run.blocks]);
  const same = useMemo(() => replay.at(moment.at), [replay, moment.at]);
  return <NetworkPicture run={run} moment={same} names={names} selection={selection} select={select} />;
}

function Differences({ run, plain, isAttack, seek }: ViewProps & { plain: Run; isAttack: boolean }): ReactNode {
  const first = useMemo(() => firstDifference(plain, run), [plain, run]);
  const rows = useMemo(() => rowsOf(plain, run), [plain, run]);
  const isOver = run.isOver && plain.isOver;
  return (
    <>
      {first !== null && (
        <p>
          Both runs are the same until {timeText(first)}.{" "}
          <button type="button" className="plain link" onClick={() => seek(first)}>
            Go there
          </button>
        </p>
      )}
      {!isOver && (
        <p className="soft" role="status">
          What differs at the end is shown when both runs are over.
        </p>
      )}
      {isOver && rows.length === 0 && <p>In the end nothing differs: the attempt has changed nothing for anybody.</p>}
      {rows.length > 0 && (
        <table>
          <thead>
            <tr>
              <th>at the end</th>
              <th>without</th>
              <th>{isAttack ? "with the attack" : "with you"}</th>
              <th>difference</th>
            </tr>
          </thead>
          <tbody>
            {rows.map(({ what, plain: before, changed, difference }) => (
              <tr key={what}>
                <td>{what}</td>
                <td>{before}</td>
                <td>{changed}</td>
                <td className={difference ? (difference.isGain ? "gain" : "loss") : ""}>{difference?.text}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {run.result?.attack && <p>{sentence(run.result.attack.detail)}</p>}
    </>
  );
}

function NothingToCompare({ start, choice, restart, show }: ViewProps): ReactNode {
  const isSimulated = start.kind === "simulation";
  const attack = start.attacks.find(({ name }) => name === "majority");
  return (
    <section className="card compare-nothing">
      <h2>Nothing to compare yet</h2>
      <p>
        {isSimulated
          ? "This view shows the same run twice: without and with an attack, or without and with what you have done. " +
            "Try an attack first, or do something with a participant."
          : "Real nodes cannot run twice in the same way. A simulation can: start one with ./run --view."}
      </p>
      <p className="buttons">
        {isSimulated && attack && (
          <button
            type="button"
            className="primary"
            onClick={() => restart({ ...choice, settings: [...choice.settings, "attack.kind=majority"] })}
          >
            Try a majority attack
          </button>
        )}
        <button type="button" onClick={() => show("network")}>
          Back to the network
        </button>
      </p>
    </section>
  );
}
