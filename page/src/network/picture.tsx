// SPDX-License-Identifier: Apache-2.0
import { useContext, useEffect, useMemo, useRef, useState, type ReactNode } from "react";
import type { ParticipantNumber } from "#messages/run";
import { useAttempt } from "../boundary";
import { ClockContext } from "../clock";
import type { Moment, Run } from "../moment";
import type { ByBlock } from "../numbers";
import { onTheme } from "../theme";
import type { Selection, Traveller } from "../view";
import { Handling } from "./handling";
import { fewParticipants } from "./layout";
import { Legend } from "./legend";
import { looksAt } from "./looks";
import { Painter } from "./painter";
import { trailsAt } from "./trails";
import "./network.css";

interface PictureProps {
  run: Run;
  moment: Moment;
  /** Short names of all blocks. */
  names: ByBlock<string>;
  selection: Selection;
  select: (selection: Selection) => void;
  followed?: Traveller | null;
  /** Controls that stand beside the legend. */
  children?: ReactNode;
}

/** The participants and links at a moment, with messages that travel as the page's clock goes. */
export function NetworkPicture({ run, moment, names, selection, select, followed = null, children }: PictureProps): ReactNode {
  const box = useRef<HTMLDivElement>(null);
  const painter = useRef<Painter | null>(null);
  const [pointed, point] = useState<ParticipantNumber | null>(null);
  const clock = useContext(ClockContext);
  const selected = selection?.kind === "participant" ? selection.number : null;
  const scene = useMemo(
    () => ({ run, moment, names, selected, looks: looksAt(run, moment, names), trails: trailsAt(run, moment, names, followed) }),
    [run, moment, names, selected, followed],
  );
  const latest = useRef({ scene, select });
  latest.current = { scene, select };
  const attempt = useAttempt();

  useEffect(() => {
    const element = box.current;
    if (!element) return undefined;
    const made = new Painter(Array.from(element.querySelectorAll("canvas")), latest.current.scene, attempt);
    painter.current = made;
    const resizing = new ResizeObserver(() => attempt(() => made.resize(element.clientWidth, element.clientHeight)));
    resizing.observe(element);
    const handling = new Handling(element, made, {
      point,
      select: (number) => latest.current.select(number === null ? null : { kind: "participant", number }),
    });
    const endTheme = onTheme(() => made.recolour());
    return () => {
      resizing.disconnect();
      handling.end();
      endTheme();
      made.end();
    };
  }, [run.world, attempt]);

  useEffect(() => painter.current?.show(scene), [scene]);

  useEffect(() => {
    const show = (): void => painter.current?.showTime(clock?.time() ?? moment.at, clock?.leastFlight() ?? 0);
    show();
    return clock?.subscribe(show);
  }, [clock, moment.at, run.world]);

  const isLarge = run.world.participants.length > fewParticipants;
  const name = pointed !== null && painter.current?.geometry.labelOf(pointed) !== run.world.participants[pointed]?.name ? run.world.participants[pointed]?.name : undefined;
  return (
    <div className="picture">
      <div
        ref={box}
        className="layers"
        role="img"
        aria-label={`Network of ${run.world.participants.length} participants. The table beside it says the same.`}
        tabIndex={isLarge ? 0 : undefined}
      >
        <canvas />
        <canvas />
        <canvas />
        {pointed !== null && name && (
          <p className="pointed">
            <bdi>{name}</bdi>, block {names[moment.tips[pointed]]}
          </p>
        )}
      </div>
      <Legend scene={scene}>{children}</Legend>
    </div>
  );
}
