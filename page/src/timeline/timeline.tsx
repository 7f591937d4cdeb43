// SPDX-License-Identifier: Apache-2.0
import { memo, useEffect, useMemo, useRef, useState, type PointerEvent, type ReactNode } from "react";
import { timeText } from "../texts";
import { lookOf } from "../chain/block_looks";
import type { Moment, Run } from "../moment";
import type { Player } from "../player";
import type { ByBlock } from "../numbers";
import { standingsAt } from "../standings";
import { marksOf, type BlockMark, type Marks } from "./marks";
import "./timeline.css";

/** Height of the line in the picture. */
const middle = 30;

/** A block that is still to be found has no name and no colour, which would give the winner of a fork away. */
function Block({ x, name, title, label, look }: BlockMark & { look: string }): ReactNode {
  const isKnown = look !== "future";
  return (
    <g className={`block ${look}`} transform={`translate(${x} ${middle})`}>
      {isKnown && <title>{title}</title>}
      <rect x={-8} y={-8} width={16} height={16} rx={4} />
      {isKnown && label && <text y={label === "above" ? -14 : 22}>{name}</text>}
    </g>
  );
}

/** `looks` has the classes of each block, in one text, so that the marks are drawn again only if one changes. */
const BlockMarks = memo(function BlockMarks({ marks, looks }: { marks: Marks; looks: string }): ReactNode {
  // Later blocks are drawn first, so that none of them covers one that is found.
  return looks.split(",", marks.blocks.length).map((look, index) => <Block key={index} {...marks.blocks[index]} look={look} />).reverse();
});

const AllMarks = memo(function AllMarks({ marks }: { marks: Marks }): ReactNode {
  return (
    <>
      {marks.payments.map((x) => (
        <circle key={x} className="payment" cx={x} cy={middle} r={3.5} />
      ))}
      {marks.faults.map(({ x, title }) => (
        <path key={x} className="fault" d={`M${x} ${middle - 8}l6 11h-12z`}>
          <title>{title}</title>
        </path>
      ))}
      {marks.rounds.map(({ x, round }) => (
        <text key={round} className="round" x={x} y={66}>
          Round {round}
        </text>
      ))}
    </>
  );
});

interface Props {
  run: Run;
  moment: Moment;
  names: ByBlock<string>;
  player: Player;
}

/** Everything that happened in the run. A click or a drag moves the play head. */
export function Timeline({ run, moment, names, player }: Props): ReactNode {
  const box = useRef<HTMLDivElement>(null);
  const head = useRef<SVGGElement>(null);
  const done = useRef<SVGLineElement>(null);
  const wasPlaying = useRef<boolean | null>(null);
  const [width, setWidth] = useState(0);
  const marks = useMemo(() => marksOf(run, names, width), [run, names, width]);
  const scene = { run, names, ...standingsAt(run, moment) };
  const looks = marks.blocks.map(({ block }) => (moment.known.has(block) ? lookOf(scene, block) : "future")).join();

  useEffect(() => {
    const element = box.current;
    if (!element) return undefined;
    const resizing = new ResizeObserver(() => setWidth(element.clientWidth));
    resizing.observe(element);
    return () => resizing.disconnect();
  }, []);

  useEffect(() => {
    const show = (): void => {
      const at = player.time();
      const x = run.now > 0 ? (at / run.now) * width : 0;
      head.current?.setAttribute("transform", `translate(${x} 0)`);
      done.current?.setAttribute("x2", `${x}`);
      box.current?.setAttribute("aria-valuenow", at.toFixed(2));
      box.current?.setAttribute("aria-valuetext", timeText(at));
    };
    show();
    return player.subscribe(show);
  }, [player, run.now, width]);

  const seek = (event: PointerEvent<HTMLDivElement>): void => {
    const { left } = event.currentTarget.getBoundingClientRect();
    player.go(((event.clientX - left) / width) * run.now);
  };
  const press = (event: PointerEvent<HTMLDivElement>): void => {
    event.currentTarget.setPointerCapture(event.pointerId);
    wasPlaying.current = player.state().isPlaying;
    player.pause();
    seek(event);
  };
  const release = (): void => {
    if (wasPlaying.current) player.play();
    wasPlaying.current = null;
  };
  return (
    <div
      ref={box}
      className="timeline"
      role="slider"
      tabIndex={0}
      aria-label="Time"
      aria-valuemin={0}
      aria-valuemax={run.now}
      aria-valuenow={0}
      onPointerDown={press}
      onPointerMove={(event) => wasPlaying.current !== null && seek(event)}
      onPointerUp={release}
      onPointerCancel={release}
    >
      <svg width={width} height={74} aria-hidden="true">
        <line className="axis" x1={0} y1={middle} x2={width} y2={middle} />
        <line className="axis done" ref={done} x1={0} y1={middle} x2={0} y2={middle} />
        <AllMarks marks={marks} />
        <BlockMarks marks={marks} looks={looks} />
        <g ref={head} className="head">
          <line y1={middle - 11} y2={middle + 11} />
          <circle cy={middle} r={5} />
        </g>
      </svg>
    </div>
  );
}
