// SPDX-License-Identifier: Apache-2.0
// The tree of blocks. Only the part that is visible is drawn, so that thousands of blocks are as fast as ten.
import { type KeyboardEvent, type ReactNode, useMemo, useRef } from "react";
import type { BlockNumber } from "#messages/run";
import type { ByBlock } from "../numbers";
import { finderOf, lookOf, remarkOn } from "./block_looks";
import { type DetailsProps, drawnBlocks, forkBase, rowsOf } from "./tree";
import { useChosenInSight, useNewestInSight, useWindow } from "./tree_scrolling";

/** Blocks with hashes, and small ones for a fork that would not fit the picture otherwise. */
const wide = { column: 154, row: 88, width: 132, height: 78 };
const narrow = { column: 62, row: 54, width: 50, height: 42 };
const margin = 10;
const hashDigits = 8;

export function TreePicture(props: DetailsProps): ReactNode {
  const { run, names, selection, followed, select, standings } = props;
  const rows = useMemo(() => rowsOf(run), [run]);
  const known = useMemo(() => drawnBlocks({ run, standings, selection }).sort((one, other) => one - other), [run, standings, selection]);
  const newest = known.reduce((highest, block) => Math.max(highest, run.blocks[block].height), 0);
  const chosen = selection?.kind === "block" ? selection.number : null;
  const marked = selection?.kind === "payment" ? selection.number : followed?.kind === "payment" ? followed.number : null;
  const isMarked = (block: BlockNumber): boolean => marked !== null && run.blocks[block].payments.includes(marked);
  const inSight = chosen ?? (selection?.kind === "payment" ? known.findLast(isMarked) : undefined);

  const scroller = useRef<HTMLDivElement>(null);
  const seen = useWindow(scroller);
  const base = forkBase(props, newest);
  const isNarrow = base !== null && (newest - base) * wide.column + wide.width + 2 * margin > seen.width;
  const size = isNarrow ? narrow : wide;
  const width = 2 * margin + newest * size.column + size.width;
  useNewestInSight(scroller, width, size.column);
  useChosenInSight(scroller, inSight === undefined ? null : run.blocks[inSight].height, size.column);

  const from = Math.max(0, Math.floor(seen.left / size.column) - 1);
  const to = Math.ceil((seen.left + seen.width + 100) / size.column) + 1;
  const visible = known.filter((block) => run.blocks[block].height >= from && run.blocks[block].height <= to);
  const top = Math.min(...visible.map((block) => rows[block]));
  const bottom = Math.max(...visible.map((block) => rows[block]));
  const height = visible.length === 0 ? 0 : 2 * margin + (bottom - top) * size.row + size.height;
  const left = (block: BlockNumber): number => margin + run.blocks[block].height * size.column;
  const up = (block: BlockNumber): number => margin + (rows[block] - top) * size.row;
  // One block of the picture is in the tab order; the arrow keys lead to the others.
  const entry = chosen !== null && visible.includes(chosen) ? chosen : visible[visible.length - 1];

  const move = (event: KeyboardEvent, block: BlockNumber): void => {
    const next = neighbourOf(event.key, block, props, rows);
    if (next === null) return;
    event.preventDefault();
    event.stopPropagation();
    select({ kind: "block", number: next });
    requestAnimationFrame(() => scroller.current?.querySelector<HTMLElement>(`[data-block="${next}"]`)?.focus());
  };

  /** An arrow from the line "prev" of a block to the line "hash" of the block before it. */
  const pointer = (block: BlockNumber, previous: BlockNumber): string => {
    const offset = (from - 1) * size.column;
    const [x1, x2] = [left(block) - offset, left(previous) + size.width - offset + 1];
    const [y1, y2] = isNarrow ? [up(block) + 21, up(previous) + 21] : [up(block) + 48, up(previous) + 32];
    return `M${x1} ${y1}C${x2 + 6} ${y1} ${x1} ${y2} ${x2} ${y2}m5 -4l-5 4l5 4`;
  };

  return (
    <div className={isNarrow ? "tree narrow" : "tree"} ref={scroller}>
      <div className="tree-space" style={{ width, height }}>
        <svg
          className="tree-links"
          width={size.column * (to - from + 2)}
          height={height}
          aria-hidden="true"
          style={{ left: (from - 1) * size.column }}
        >
          {visible.map((block) => {
            const { previous } = run.blocks[block];
            return previous !== null && <path key={block} d={pointer(block, previous)} />;
          })}
        </svg>
        {visible.map((block) => {
          const { hash, previous } = run.blocks[block];
          return (
            <button
              key={block}
              type="button"
              data-block={block}
              tabIndex={block === entry ? 0 : -1}
              className={`tree-block ${lookOf(props, block)}`}
              title={`Block ${names[block]} ${finderOf(run, block)}`}
              aria-pressed={block === chosen}
              onKeyDown={(event) => move(event, block)}
              onClick={() => select({ kind: "block", number: block })}
              style={{ left: left(block), top: up(block), width: size.width, height: size.height }}
            >
              <b>{isNarrow ? names[block] : `${names[block]} ${finderOf(run, block)}`}</b>
              {!isNarrow && <code>hash {hash.slice(0, hashDigits)}</code>}
              {!isNarrow && <code>prev {previous === null ? "none" : run.blocks[previous].hash.slice(0, hashDigits)}</code>}
              <span>{isNarrow ? finderOf(run, block) : remarkOn(props, block)}</span>
              {isMarked(block) && <i className="mark payment" title="contains the payment" />}
            </button>
          );
        })}
      </div>
    </div>
  );
}

/** The block to which an arrow key leads from this one. */
function neighbourOf(key: string, block: BlockNumber, props: DetailsProps, rows: ByBlock<number>): BlockNumber | null {
  const { run } = props;
  const { previous, height } = run.blocks[block];
  if (key === "ArrowLeft") return previous;
  const known = drawnBlocks(props);
  const distance = (other: BlockNumber): number => Math.abs(rows[other] - rows[block]);
  const nearest = (blocks: BlockNumber[]): BlockNumber | null =>
    blocks.length === 0 ? null : blocks.reduce((best, other) => (distance(other) < distance(best) ? other : best));
  if (key === "ArrowRight") return nearest(known.filter((other) => run.blocks[other].previous === block));
  const beside = known.filter((other) => run.blocks[other].height === height);
  if (key === "ArrowUp") return nearest(beside.filter((other) => rows[other] < rows[block]));
  if (key === "ArrowDown") return nearest(beside.filter((other) => rows[other] > rows[block]));
  return null;
}
