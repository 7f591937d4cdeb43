// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import { ownerName, totalOf } from "../chain/owners";
import { counted } from "../chain/texts";
import { fatesOf } from "../fates";
import { amountText } from "../moment";
import { genesis } from "../numbers";
import type { BlockNumber } from "../protocol";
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
 * The blocks of the two newest heights, the main chain above its rival, and a refused block where the next one will be.
 * More rivals are in the view of the chain.
 */
function placesOf({ run, moment }: ViewProps, newest: number): Place[] {
  const fates = fatesOf(run);
  const first = Math.max(0, newest - 1);
  return [first, first + 1, first + 2].flatMap((level, column) => {
    const isNext = level > newest;
    const blocks = Array.from(moment.known)
      .filter((block) => run.blocks[block].height === level && (!isNext || fates[block] === "refused"))
      .sort((one, other) => Number(fates[other] === "main") - Number(fates[one] === "main") || one - other)
      .slice(0, isNext ? 1 : rows.length);
    return blocks.map((block, row) => ({
      block,
      x: columns[column],
      y: isNext ? rows[1] : blocks.length > 1 ? rows[row] : middle,
    }));
  });
}

/** The greatest height of a block that nobody refused. */
function newestHeight({ run, moment }: ViewProps): number {
  const fates = fatesOf(run);
  let newest = 0;
  for (const block of moment.known) {
    if (fates[block] !== "refused") newest = Math.max(newest, run.blocks[block].height);
  }
  return newest;
}

function edge(from: { x: number; y: number }, to: { x: number; y: number }): string {
  const start = from.x + width;
  const half = (start + to.x) / 2;
  return `M${start} ${from.y}C${half} ${from.y} ${half} ${to.y} ${to.x} ${to.y}`;
}

export function NewestBlocks(props: ViewProps): ReactNode {
  const { run, names, show, select } = props;
  const newest = newestHeight(props);
  const places = placesOf(props, newest);
  const fates = fatesOf(run);
  const tips = places.filter(({ block }) => run.blocks[block].height === newest && fates[block] !== "refused");
  const isRefused = places.some(({ block }) => run.blocks[block].height > newest);
  const next = { x: columns[newest === 0 ? 1 : 2], y: isRefused ? rows[0] : middle };
  const describe = (block: BlockNumber): string => {
    const { previous, payments, created } = run.blocks[block];
    if (previous === null) return `${amountText(totalOf(created)).replace(/\.00$/, "")} BZT`;
    if (fates[block] === "refused") return "refused";
    return fates[block] === "stale" && run.blocks[block].height < newest ? "stale" : counted(payments.length, "payment");
  };
  return (
    <button type="button" className="card blocks" onClick={() => show("chain")}>
      <span className="unseen">Show the chain. Newest blocks: </span>
      <svg viewBox="-2 0 408 96">
        {places.map(({ block, x, y }) => {
          const from = places.find((place) => place.block === run.blocks[block].previous);
          return from && <path key={block} className={`edge ${fates[block]}`} d={edge(from, { x, y })} />;
        })}
        {tips.map((tip) => (
          <path key={tip.block} className="edge next" d={edge(tip, next)} />
        ))}
        {places.map(({ block, x, y }) => (
          <g key={block} className={`block ${fates[block]}`} onClick={() => select({ kind: "block", number: block })}>
            <rect x={x} y={y - height / 2} width={width} height={height} rx={8} />
            <text x={x + 11} y={y - 3}>
              {names[block]} {block === genesis ? "genesis" : ownerName(run.world, run.blocks[block].miner ?? "")}
            </text>
            <text className="detail" x={x + 11} y={y + 13}>
              {describe(block)}
            </text>
          </g>
        ))}
        <g className="block next">
          <rect x={next.x} y={next.y - height / 2} width={width} height={height} rx={8} />
          <text x={next.x + 11} y={next.y - 3}>
            {newest + 1} ?
          </text>
          <text className="detail" x={next.x + 11} y={next.y + 13}>
            {tips.length > 1 ? "decides" : "next"}
          </text>
        </g>
      </svg>
    </button>
  );
}
