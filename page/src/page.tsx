// SPDX-License-Identifier: Apache-2.0
import { useMemo, useState, useSyncExternalStore, type ReactNode } from "react";
import { useAddress } from "./address_sync";
import { readAddress } from "./address";
import { Chain } from "./chain/chain";
import { ClockContext } from "./clock";
import { Compare } from "./compare/compare";
import { Figures } from "./figures/figures";
import { Header } from "./header";
import { useKeys } from "./keys";
import { Attacks } from "./laboratory/attacks";
import { LessonCard } from "./lessons/card";
import { Lessons } from "./lessons/lessons";
import { blockNames, type Run } from "./moment";
import { NetworkView } from "./network/view";
import { Saving } from "./saving/saving";
import type { Session, Shown } from "./session";
import { Controls } from "./timeline/controls";
import { Timeline } from "./timeline/timeline";
import type { Selection, ViewName, ViewProps } from "./view";
import "./page.css";

const views: Record<ViewName, (props: ViewProps) => ReactNode> = {
  network: NetworkView,
  chain: Chain,
  figures: Figures,
  lessons: Lessons,
  compare: Compare,
};

/** The selection, unless this run has nothing of this number. */
function existing(selection: Selection, run: Run): Selection {
  if (selection === null || selection.kind === "address") return selection;
  const counts = { participant: run.world.participants, block: run.blocks, payment: run.payments };
  return selection.number < counts[selection.kind].length ? selection : null;
}

export function Page({ session, shown }: { session: Session; shown: Shown }): ReactNode {
  const { start, choice, run, player } = shown;
  const [view, show] = useState(() => readAddress(location.hash).view);
  const [selected, select] = useState(() => readAddress(location.hash).selection);
  const [dialog, open] = useState<"attacks" | "saving" | null>(null);
  const playing = useSyncExternalStore(player.subscribe, player.state);
  const names = useMemo(() => blockNames(run.blocks), [run.blocks]);
  const selection = existing(selected, run);
  useKeys(player);
  useAddress(session, { choice, view, selection }, player, { show, select });

  const props: ViewProps = {
    start,
    run,
    choice,
    moment: playing.moment,
    names,
    selection,
    select,
    show,
    seek: (at) => {
      player.pause();
      player.go(at);
    },
    act: (action) => {
      if (start.kind === "nodes") void session.order(action);
      else void session.restart({ ...choice, actions: [...choice.actions, action] }, action.at);
    },
    restart: (other, keepTime) => void session.restart(other, keepTime ? player.time() : null),
  };
  const View = views[view];
  return (
    <ClockContext.Provider value={player}>
      <Header {...props} view={view} attack={() => open("attacks")} save={() => open("saving")} />
      <main className="stage" data-run={run.number}>
        {view !== "lessons" && <LessonCard {...props} />}
        <div className={`view ${view}`}>
          <View {...props} />
        </div>
      </main>
      <footer className="player">
        <Controls player={player} playing={playing} isLive={start.kind === "nodes"} />
        <Timeline run={run} names={names} player={player} />
      </footer>
      {dialog === "attacks" && <Attacks {...props} close={() => open(null)} />}
      {dialog === "saving" && <Saving run={run} close={() => open(null)} />}
    </ClockContext.Provider>
  );
}
