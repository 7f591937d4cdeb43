// SPDX-License-Identifier: Apache-2.0
import { useEffect, useRef, useState, useSyncExternalStore, type ReactNode } from "react";
import type { Choice, Failure } from "#messages/run";
import { Boundary } from "./boundary";
import { blockNames } from "./branches";
import { HashView } from "./by_hand/hash";
import { SignatureView } from "./by_hand/signature";
import { Alter } from "./chain/alter";
import { Chain } from "./chain/chain";
import { ClockContext } from "./clock";
import { Compare } from "./compare/compare";
import { Figures } from "./figures/figures";
import { Header, Parts } from "./header";
import { useKeys } from "./keys";
import { Attacks } from "./laboratory/attacks";
import { Difficulty } from "./mining/difficulty";
import { Mining } from "./mining/mining";
import type { Run } from "./moment";
import type { Navigation } from "./navigation";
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
  alter: Alter,
  mining: Mining,
  difficulty: Difficulty,
  hash: HashView,
  signature: SignatureView,
  figures: Figures,
  compare: Compare,
};

function NeedsSimulation(): ReactNode {
  return (
    <section className="card message" role="status">
      <h2>This view needs a simulation</h2>
      <p>It looks into a run, or runs it again, which real nodes cannot. Start one with ./run --view.</p>
    </section>
  );
}

/** The selection, unless this run has nothing of this number. */
function existing<Chosen extends Selection>(selection: Chosen, run: Run): Chosen | null {
  if (selection === null || selection.kind === "address") return selection;
  const counts = { participant: run.world.participants, block: run.blocks, payment: run.payments };
  return selection.number < counts[selection.kind].length ? selection : null;
}

interface Props {
  session: Session;
  navigation: Pick<Navigation, "state" | "subscribe" | "move" | "restart"> & Partial<Pick<Navigation, "teach">>;
  shown: Shown;
  /** Stands in place of the usual header. */
  header?: ReactNode;
}

export function Page({ session, navigation, shown, header }: Props): ReactNode {
  const { start, choice, run, player } = shown;
  const place = useSyncExternalStore(navigation.subscribe, navigation.state);
  const { view, isLoading } = place;
  const [dialog, open] = useState<"attacks" | "saving" | null>(null);
  const playing = useSyncExternalStore(player.subscribe, player.state);
  const names = blockNames(run);
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (box.current) box.current.scrollTop = 0;
  }, [view]);

  useKeys({
    " ": () => player.toggle(),
    ArrowLeft: () => player.step(-1),
    ArrowRight: () => player.step(1),
    r: () => player.skip(1),
    PageDown: () => player.skip(1),
    PageUp: () => player.skip(-1),
    Home: () => player.go(0),
    End: () => player.toEnd(),
    "+": () => player.changeSpeed(1),
    "-": () => player.changeSpeed(-1),
  });

  const restart: ViewProps["restart"] = (other, at) => {
    // The picture waits at the moment from which the new run branches off.
    if (at !== undefined) player.pause();
    void navigation.restart(other, at);
  };
  const attempt = async (other: Choice): Promise<Failure | null> => {
    await navigation.restart(other);
    const { refused, failure } = session.state();
    // If the visitor has closed the window meanwhile, the page itself shows the failure.
    if (refused !== other || !document.querySelector("dialog[open]")) return null;
    session.forgetFailure();
    return failure;
  };
  const props: ViewProps = {
    ...place,
    start,
    run,
    choice,
    moment: playing.moment,
    names,
    selection: existing(place.selection, run),
    followed: existing(place.followed, run),
    now: () => Math.ceil(Math.round(player.time() * 1e6) / 1000) / 1000,
    select: (selection) => navigation.move({ selection }),
    move: navigation.move,
    seek: (at) => player.seek(at),
    act: (action) => {
      if (start.kind === "nodes") void session.order(action);
      else restart({ ...choice, actions: [...choice.actions, action] }, action.at);
    },
    restart,
  };
  const View = start.kind === "simulation" || view === "network" || view === "chain" ? views[view] : NeedsSimulation;
  return (
    <ClockContext.Provider value={player}>
      <div className="frame">
        <Boundary name="The menu" shows={run.number}>
          {header ?? <Header {...props} attack={() => open("attacks")} save={() => open("saving")} learn={() => navigation.teach?.()} />}
        </Boundary>
        <main className="stage" data-run={run.number} aria-busy={isLoading}>
          <div className={`view ${view}`} ref={box}>
            {View !== NeedsSimulation && <Parts {...props} />}
            <Boundary name="This view" key={`${run.number} ${view}`}>
              <View {...props} />
            </Boundary>
          </div>
        </main>
        <footer className="player">
          <Boundary name="The time line" shows={run.number}>
            <Controls player={player} playing={playing} isLive={start.kind === "nodes"} />
            <Timeline run={run} moment={playing.moment} names={names} player={player} />
          </Boundary>
        </footer>
      </div>
      <Boundary name="This window" shows={dialog} close={() => open(null)}>
        {dialog === "attacks" && <Attacks {...props} attempt={attempt} close={() => open(null)} />}
        {dialog === "saving" && <Saving run={run} close={() => open(null)} />}
      </Boundary>
    </ClockContext.Provider>
  );
}
