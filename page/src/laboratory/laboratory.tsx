// SPDX-License-Identifier: Apache-2.0
// What the visitor can do with a participant at the moment that is shown.
import type { ReactNode } from "react";
import type { ParticipantNumber } from "#messages/run";
import { Warnings } from "../figures/warnings";
import { ignoreRepeatedClick } from "../single_click";
import { counted, durationText } from "../texts";
import type { ViewProps } from "../view";
import { DoneList } from "./done_list";
import { FaultForm } from "./fault_form";
import "./laboratory.css";
import { PayForm } from "./pay_form";

export function Laboratory(props: ViewProps & { who: ParticipantNumber }): ReactNode {
  const { start, run, moment, act, now, move, isLoading, who } = props;
  const { name, hashShare } = run.world.participants[who];
  const meanSeconds = run.world.hashesPerBlock / (run.world.hashRate * hashShare);
  const isRunning = moment.running[who];
  const possible = moment.possible[who];
  return (
    // An action on a run that is being replaced would undo the one before.
    <fieldset className="laboratory" aria-label="Laboratory" disabled={isLoading} onClickCapture={ignoreRepeatedClick}>
      <DoneList {...props} />
      <h3>
        {start.kind === "nodes" ? "Now" : "At the moment that is shown"}, let {name}
      </h3>
      {isRunning ? (
        <PayForm key={who} {...props} />
      ) : (
        <p className="soft">{name} does not run at this moment. Restart it first.</p>
      )}
      {possible && (possible.canMine || moment.mining[who]) && (
        <div className="laboratory-buttons">
          <button type="button" disabled={!possible.canMine} onClick={() => act({ kind: "mine", at: now(), participant: who })}>
            Mine a block
          </button>
          <button type="button" onClick={() => move({ view: "mining" })}>
            See its attempts
          </button>
          <p className="soft small">
            It mines until it finds one. At the first difficulty that takes {durationText(meanSeconds)} on average, and others may mine too.
          </p>
        </div>
      )}
      {possible && <FaultForm {...props} links={possible.links} />}
    </fieldset>
  );
}

/** At the end of a run, says where it was not as asked. If payments still wait, it offers a miner who has one of them. */
export function RunEnding({ run, moment, selection, act, now, isLoading }: ViewProps): ReactNode {
  const result = moment.events === run.events.length ? run.result : undefined;
  const pending = result?.payments.pending ?? 0;
  const miners = pending === 0 ? [] : moment.possible.flatMap((orders, who) => (orders?.canMine && moment.pools[who].size > 0 ? [who] : []));
  const miner = miners.find((who) => selection?.kind === "participant" && selection.number === who) ?? miners.at(0);
  if (miner === undefined && !result?.warnings?.length) return null;
  return (
    <section className="card run-ending" onClickCapture={ignoreRepeatedClick}>
      <Warnings warnings={result?.warnings} />
      {miner !== undefined && (
        <>
          <p>{counted(pending, "payment waits", "payments wait")} for a block. Somebody must mine.</p>
          <button type="button" className="primary" disabled={isLoading} onClick={() => act({ kind: "mine", at: now(), participant: miner })}>
            Let <bdi>{run.world.participants[miner].name}</bdi> mine
          </button>
        </>
      )}
    </section>
  );
}
