// SPDX-License-Identifier: Apache-2.0
// The views of the page that shows any network, with their time line. They belong to the laboratory, which is English.
import { useState, useSyncExternalStore, type ReactNode } from "react";
import { Boundary } from "../../boundary";
import { blockNames } from "../../branches";
import { Chain } from "../../chain/chain";
import { ClockContext } from "../../clock";
import { useKeys } from "../../keys";
import { t } from "../../language/language";
import type { Run } from "../../moment";
import { NetworkView } from "../../network/view";
import type { Player } from "../../player";
import { Controls } from "../../timeline/controls";
import { Timeline } from "../../timeline/timeline";
import type { Place, ViewProps } from "../../view";
import type { WallProps } from "./fields";
import { Links } from "./links";

const choice = { scenario: "class", settings: [], actions: [] };
const start: ViewProps["start"] = { kind: "nodes", version: "", choice, scenarios: [], attacks: [] };
/** The views offer these only for a simulation, or in the laboratory, which a class does not have. */
const nothing = (): void => undefined;

interface Props extends WallProps {
  run: Run;
  player: Player;
  shown: "network" | "chain";
  show: (view: "network" | "chain") => void;
}

export function Views(props: Props): ReactNode {
  const { run, player, shown, show } = props;
  const playing = useSyncExternalStore(player.subscribe, player.state);
  const [place, setPlace] = useState<Place>({ view: shown, selection: null, followed: null, effort: "payment", step: null });
  const move = (other: Partial<Place>): void => {
    setPlace((before) => ({ ...before, ...other }));
    if (other.view === "network" || other.view === "chain") show(other.view);
  };
  useKeys({
    " ": () => player.toggle(),
    ArrowLeft: () => player.step(-1),
    ArrowRight: () => player.step(1),
    r: () => player.skip(1),
    Home: () => player.go(0),
    End: () => player.toEnd(),
  });
  const { moment } = playing;
  const names = blockNames(run);
  const view: ViewProps = {
    ...{ ...place, view: shown, start, run, choice, moment, names, move, isLoading: false, now: player.time, act: nothing, restart: nothing },
    select: (selection) => move({ selection }),
    seek: (at) => player.seek(at),
  };
  const who = place.selection?.kind === "participant" ? place.selection.number : 0;
  return (
    <ClockContext.Provider value={player}>
      <div className={`view ${shown}`} lang="en">
        <Boundary name={t("This view")} shows={shown}>
          {shown === "network" && <NetworkView key={run.number} {...view} actions={<Links {...props} moment={moment} links={run.world.links} who={who} />} />}
          {shown === "chain" && <Chain key={run.number} {...view} />}
        </Boundary>
      </div>
      <div className="player" lang="en">
        <Boundary name={t("The time line")}>
          <Controls player={player} playing={playing} isLive skipsTo="block" />
          <Timeline run={run} moment={moment} names={names} player={player} />
        </Boundary>
      </div>
    </ClockContext.Provider>
  );
}
