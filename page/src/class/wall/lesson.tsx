// SPDX-License-Identifier: Apache-2.0
// The wall after the start: the task, and the views of the page that shows any network.
import { useState, useSyncExternalStore, type ReactNode } from "react";
import { Boundary } from "../../boundary";
import { blockNames } from "../../branches";
import { Chain } from "../../chain/chain";
import { ClockContext } from "../../clock";
import { Logo, ThemeSwitch } from "../../header";
import { useKeys } from "../../keys";
import type { Run } from "../../moment";
import { NetworkView } from "../../network/view";
import type { Player } from "../../player";
import { SaveButton } from "../../saving/save_button";
import { counted, shareText } from "../../texts";
import { Controls } from "../../timeline/controls";
import { Timeline } from "../../timeline/timeline";
import type { Place, ViewProps } from "../../view";
import { firstTaskOf, tasks } from "../tasks";
import { BankView } from "./bank";
import { Field, typedNumber, type WallProps } from "./fields";
import { Invitation } from "./invitation";
import { Links, SplitButton } from "./links";
import { lossText } from "./losses";
import { Students } from "./students";

const choice = { scenario: "class", settings: [], actions: [] };
const start: ViewProps["start"] = { kind: "nodes", version: "", choice, scenarios: [], attacks: [], keys: [] };
/** The views offer these only for a simulation, or in the laboratory, which a class does not have. */
const nothing = (): void => undefined;

function TaskBar({ wall: { state, team }, command, loss }: WallProps & { loss: string }): ReactNode {
  const { task, isPaused, students } = state;
  return (
    <section className="card task-bar" aria-label="Task">
      <div aria-live="polite">
        <h2>
          Task {task} of {tasks.length}: {tasks[task - 1].title}
          {isPaused && <span className="impossible"> (paused)</span>}
        </h2>
        <p>
          {team
            ? `${students[team.leader].name} leads a team of ${counted(team.size, "student")} with ${shareText(team.share / 1000)} of the hash rate. Its blocks are secret, so the wall does not show them.`
            : tasks[task - 1].text}
        </p>
        {loss !== "" && <p className="impossible">{loss}</p>}
      </div>
      <button type="button" disabled={task === 1} onClick={() => command({ kind: "task", task: task - 1 })}>
        Back
      </button>
      <button type="button" className="primary" disabled={task === tasks.length} onClick={() => command({ kind: "task", task: task + 1 })}>
        Next task
      </button>
    </section>
  );
}

function People(props: WallProps): ReactNode {
  const { wall, command } = props;
  return (
    <>
      <Invitation {...props} />
      <Students {...props}>
        <span>
          A block each{" "}
          <Field label="Seconds between blocks" value={`${wall.state.paceSeconds}`} size={2} commit={(text) => command({ kind: "pace", seconds: typedNumber(text) })} /> s
        </span>
      </Students>
    </>
  );
}

export function Lesson(props: WallProps & { run: Run; player: Player }): ReactNode {
  const { wall, command, run, player } = props;
  const { task, isPaused } = wall.state;
  const playing = useSyncExternalStore(player.subscribe, player.state);
  const [place, setPlace] = useState<Place>({ view: "network", selection: null, followed: null, effort: "payment", step: null });
  const [showsPeople, showPeople] = useState(false);
  const move = (other: Partial<Place>): void => setPlace((before) => ({ ...before, ...other }));
  const turn = (to: number): void => command({ kind: "task", task: Math.max(1, Math.min(to, tasks.length)) });
  useKeys({
    " ": () => player.toggle(),
    ArrowLeft: () => player.step(-1),
    ArrowRight: () => player.step(1),
    r: () => player.skip(1),
    PageDown: () => turn(task + 1),
    PageUp: () => turn(task - 1),
    Home: () => player.go(0),
    End: () => player.toEnd(),
  });
  const { moment } = playing;
  const names = blockNames(run);
  const view: ViewProps = {
    ...{ ...place, start, run, choice, moment, names, move, isLoading: false, now: player.time, act: nothing, restart: nothing },
    select: (selection) => move({ selection }),
    seek: (at) => player.seek(at),
  };
  const isBank = task < firstTaskOf.wallet;
  const shown = showsPeople ? "people" : isBank ? "bank" : place.view;
  const tabs = isBank ? { Bank: "bank", Students: "people" } : { Network: "network", Chain: "chain", Students: "people" };
  const open = (tab: string): void => {
    showPeople(tab === "people");
    if (tab === "network" || tab === "chain") move({ view: tab });
  };
  const who = place.selection?.kind === "participant" ? place.selection.number : 0;
  return (
    <ClockContext.Provider value={player}>
      <div className="frame wall">
        <header className="header">
          <h1>
            <Logo /> Bezant
          </h1>
          <p className="chip">code {wall.state.code}</p>
          <nav aria-label="Views">
            {Object.entries(tabs).map(([title, tab]: [string, string]) => (
              <button type="button" key={tab} data-title={title} aria-current={tab === shown ? "page" : undefined} onClick={() => open(tab)}>
                {title}
              </button>
            ))}
          </nav>
          <div className="tools">
            {!isBank && <SplitButton {...props} />}
            <button type="button" onClick={() => command({ kind: "pause", isOn: !isPaused })}>
              {isPaused ? "Let the class go on" : "Pause the class"}
            </button>
            <SaveButton path="api/report" file="class.html">
              Save report
            </SaveButton>
            <SaveButton path="api/ledger" file="class.bzt">
              Save ledger
            </SaveButton>
            <ThemeSwitch />
          </div>
        </header>
        <main className="stage">
          <Boundary name="The task" shows={task}>
            <TaskBar {...props} loss={task >= firstTaskOf.cut ? lossText(run, moment) : ""} />
          </Boundary>
          <div className={`view ${shown}`}>
            <Boundary name="This view" shows={shown}>
              {shown === "people" && <People {...props} />}
              {shown === "bank" && <BankView {...props} />}
              {shown === "network" && <NetworkView key={run.number} {...view} actions={<Links {...props} moment={moment} links={run.world.links} who={who} />} />}
              {shown === "chain" && <Chain key={run.number} {...view} />}
            </Boundary>
          </div>
        </main>
        <footer className="player">
          {(shown === "network" || shown === "chain") && (
            <Boundary name="The time line">
              <Controls player={player} playing={playing} isLive />
              <Timeline run={run} moment={moment} names={names} player={player} />
            </Boundary>
          )}
        </footer>
      </div>
    </ClockContext.Provider>
  );
}
