// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import type { BlockNumber } from "#messages/run";
import { finderOf, lookOf, remarkOn } from "../chain/block_looks";
import type { DetailsProps } from "../chain/tree";
import { standingsAt } from "../standings";
import type { ViewProps } from "../view";
import "./story.css";

const width = 108;
const height = 42;
const columns = [0, 148, 296];
const middle = 48;
const rows = [middle - 25, middle + 25];

interface Place {
  block: BlockNumber;
  x: number;
  y: number;
}

/**
 * The blocks of the two newest heights, in the order in which they were found, and a refused block where the next one will
 * be. Of more than two rivals it shows those with most followers.
 */
function placesOf({ run, standings, followers }: DetailsProps, newest: number): Place[] {
  const first = Math.max(0, newest - 1);
  const recent = Array.from(standings.keys()).filter((block) => run.blocks[block].height >= first);
  return [first, first + 1, first + 2].flatMap((level, column) => {
    const isNext = level > newest;
    const blocks = recent
      .filter((block) => run.blocks[block].height === level)
      .sort((one, other) => (followers.get(other) ?? 0) - (followers.get(one) ?? 0) || one - other)
      .slice(0, isNext ? 1 : rows.length)
      .sort((one, other) => one - other);
    return blocks.map((block, row) => ({
      block,
      x: columns[column],
      y: isNext ? rows[1] : blocks.length > 1 ? rows[row] : middle,
    }));
  });
}

/** The greatest height of a block that is not refused. */
function newestHeight({ run, standings }: DetailsProps): number {
  let newest = 0;
  for (const [block, standing] of standings) if (standing !== "refused") newest = Math.max(newest, run.blocks[block].height);
  return newest;
}

function edge(from: { x: number; y: number }, to: { x: number; y: number }): string {
  const start = from.x + width;
  const half = (start + to.x) / 2;
  return `M${start} ${from.y}C${half} ${from.y} ${half} ${to.y} ${to.x} ${to.y}`;
}

const longestTitle = 12;
const shortTitle = (title: string): string => (title.length > longestTitle ? `${Array.from(title).slice(0, longestTitle - 1).join("")}…` : title);

export function NewestBlocks(view: ViewProps): ReactNode {
  const { run, moment, names, move, select } = view;
  const props = { ...view, ...standingsAt(run, moment) };
  const newest = newestHeight(props);
  const places = placesOf(props, newest);
  const tips = places.filter(
    ({ block }) => run.blocks[block].height === newest && !["refused", "stale"].includes(props.standings.get(block) ?? ""),
  );
  const isRefused = places.some(({ block }) => run.blocks[block].height > newest);
  const next = { x: columns[newest === 0 ? 1 : 2], y: isRefused ? rows[0] : middle };
  return (
    <button type="button" className="card blocks" onClick={() => move({ view: "chain" })}>
      <span className="unseen">Show the chain. Newest blocks: </span>
      <svg viewBox="-2 0 408 96">
        {places.map(({ block, x, y }) => {
          const from = places.find((place) => place.block === run.blocks[block].previous);
          return from && <path key={block} className="edge" d={edge(from, { x, y })} />;
        })}
        {tips.map((tip) => (
          <path key={tip.block} className="edge next" d={edge(tip, next)} />
        ))}
        {places.map(({ block, x, y }) => (
          <g key={block} className={`block ${lookOf(props, block)}`} onClick={() => select({ kind: "block", number: block })}>
            <rect x={x} y={y - height / 2} width={width} height={height} rx={8} />
            <text x={x + 11} y={y - 3}>
              {shortTitle(`${names[block]} ${finderOf(run, block)}`)}
            </text>
            <text className="detail" x={x + 11} y={y + 13}>
              {remarkOn(props, block)}
            </text>
          </g>
        ))}
        <g className="block next">
          <rect x={next.x} y={next.y - height / 2} width={width} height={height} rx={8} />
          <text x={next.x + 11} y={next.y - 3}>
            {newest + 1} ?
          </text>
          <text className="detail" x={next.x + 11} y={next.y + 13}>
            next
          </text>
        </g>
      </svg>
    </button>
  );
}
