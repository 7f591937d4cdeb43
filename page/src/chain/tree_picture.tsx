// SPDX-License-Identifier: Apache-2.0
// The tree of blocks. Only the part that is visible is drawn, so that thousands of blocks are as fast as ten.
import { type KeyboardEvent, type ReactNode, useEffect, useLayoutEffect, useMemo, useRef, useState } from "react";
import { amountText } from "../moment";
import { genesis } from "../numbers";
import type { BlockNumber } from "../protocol";
import type { ViewProps } from "../view";
import { totalOf } from "./owners";
import { counted } from "./texts";
import type { Standing, Tree } from "./tree";

const columnWidth = 150;
const rowHeight = 84;
const blockWidth = 118;
const blockHeight = 54;
const margin = 20;

interface Props extends ViewProps {
  tree: Tree;
  standings: Map<BlockNumber, Standing>;
  followers: Map<BlockNumber, number>;
}

export function TreePicture(props: Props): ReactNode {
  const { run, names, selection, select, tree, standings } = props;
  const known = useMemo(() => Array.from(standings.keys()).sort((one, other) => one - other), [standings]);
  const newest = known.reduce((highest, block) => Math.max(highest, run.blocks[block].height), 0);
  const top = Math.min(...known.map((block) => tree.rows[block]));
  const bottom = Math.max(...known.map((block) => tree.rows[block]));
  const chosen = selection?.kind === "block" ? selection.number : null;

  const scroller = useRef<HTMLDivElement>(null);
  const [from, to] = useVisibleColumns(scroller);
  useFollowNewest(scroller, newest);
  useShowChosen(scroller, chosen, chosen === null ? 0 : run.blocks[chosen].height);

  const left = (block: BlockNumber): number => margin + run.blocks[block].height * columnWidth;
  const up = (block: BlockNumber): number => margin + (tree.rows[block] - top) * rowHeight;
  const isVisible = (block: BlockNumber): boolean => run.blocks[block].height >= from && run.blocks[block].height <= to;
  const visible = known.filter(isVisible);
  const width = 2 * margin + newest * columnWidth + blockWidth;
  const height = 2 * margin + (bottom - top) * rowHeight + blockHeight;
  // One block of the picture is in the tab order; the arrow keys lead to the others.
  const entry = chosen !== null && isVisible(chosen) && standings.has(chosen) ? chosen : visible[visible.length - 1];

  const move = (event: KeyboardEvent, block: BlockNumber): void => {
    const next = neighbourOf(event.key, block, props);
    if (next === null) return;
    event.preventDefault();
    event.stopPropagation();
    select({ kind: "block", number: next });
    requestAnimationFrame(() => scroller.current?.querySelector<HTMLElement>(`[data-block="${next}"]`)?.focus());
  };

  return (
    <div className="tree" ref={scroller}>
      <div className="tree-space" style={{ width, height }}>
        <svg
          className="tree-links"
          width={columnWidth * (to - from + 2)}
          height={height}
          aria-hidden="true"
          style={{ left: (from - 1) * columnWidth }}
        >
          {visible.map((block) => {
            const { previous } = run.blocks[block];
            if (previous === null) return null;
            const offset = (from - 1) * columnWidth;
            const x1 = left(previous) + blockWidth - offset;
            const x2 = left(block) - offset;
            const y1 = up(previous) + blockHeight / 2;
            const y2 = up(block) + blockHeight / 2;
            const middle = (x1 + x2) / 2;
            return (
              <path
                key={block}
                className={`is-${standings.get(block) ?? ""}`}
                d={`M${x1} ${y1} C${middle} ${y1} ${middle} ${y2} ${x2} ${y2}`}
              />
            );
          })}
        </svg>
        {visible.map((block) => (
          <button
            key={block}
            type="button"
            data-block={block}
            tabIndex={block === entry ? 0 : -1}
            className={`tree-block ${block === genesis ? "genesis" : tree.fates[block]} is-${standings.get(block)}`}
            aria-pressed={block === chosen}
            onKeyDown={(event) => move(event, block)}
            onClick={() => select({ kind: "block", number: block })}
            style={{ left: left(block), top: up(block) }}
          >
            <b>
              {names[block]} {finderOf(props, block)}
            </b>
            <span>{remarkOn(props, block)}</span>
          </button>
        ))}
      </div>
    </div>
  );
}

function finderOf({ run }: Props, block: BlockNumber): string {
  const { miner } = run.blocks[block];
  if (block === genesis) return "genesis";
  return miner === null ? "" : run.world.participants[miner].name;
}

function remarkOn(props: Props, number: BlockNumber): string {
  const block = props.run.blocks[number];
  if (number === genesis) return `${amountText(totalOf(block.created)).replace(/\.00$/, "")} BZT`;
  switch (props.standings.get(number)) {
    case "rival":
      return `followed by ${props.followers.get(number) ?? 0}`;
    case "secret":
      return "only its finder";
    case "refused":
      return "✕ refused";
    case "stale":
      return "stale";
    default:
      return counted(block.payments.length, "payment");
  }
}

/** The block to which an arrow key leads from this one. */
function neighbourOf(key: string, block: BlockNumber, { run, standings, tree }: Props): BlockNumber | null {
  const { previous, height } = run.blocks[block];
  if (key === "ArrowLeft") return previous;
  const known = Array.from(standings.keys());
  const row = tree.rows[block];
  const distance = (other: BlockNumber): number => Math.abs(tree.rows[other] - row);
  const nearest = (blocks: BlockNumber[]): BlockNumber | null =>
    blocks.length === 0 ? null : blocks.reduce((best, other) => (distance(other) < distance(best) ? other : best));
  if (key === "ArrowRight") return nearest(known.filter((other) => run.blocks[other].previous === block));
  const beside = known.filter((other) => run.blocks[other].height === height);
  if (key === "ArrowUp") return nearest(beside.filter((other) => tree.rows[other] < row));
  if (key === "ArrowDown") return nearest(beside.filter((other) => tree.rows[other] > row));
  return null;
}

type Scroller = React.RefObject<HTMLDivElement>;

/** The first and the last column that can be seen, with one to spare on each side. */
function useVisibleColumns(scroller: Scroller): [number, number] {
  const [columns, setColumns] = useState<[number, number]>([0, 12]);
  useEffect(() => {
    const element = scroller.current;
    if (!element) return undefined;
    const measure = (): void => {
      const first = Math.max(0, Math.floor(element.scrollLeft / columnWidth) - 1);
      const last = Math.ceil((element.scrollLeft + element.clientWidth) / columnWidth) + 1;
      setColumns((old) => (old[0] === first && old[1] === last ? old : [first, last]));
    };
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    element.addEventListener("scroll", measure, { passive: true });
    return () => {
      observer.disconnect();
      element.removeEventListener("scroll", measure);
    };
  }, [scroller]);
  return columns;
}

/** Keeps the newest block in sight, unless the visitor has scrolled away from it. */
function useFollowNewest(scroller: Scroller, newest: number): void {
  const isAtEnd = useRef(true);
  useEffect(() => {
    const element = scroller.current;
    if (!element) return undefined;
    const note = (): void => {
      isAtEnd.current = element.scrollLeft + element.clientWidth >= element.scrollWidth - columnWidth;
    };
    element.addEventListener("scroll", note, { passive: true });
    return () => element.removeEventListener("scroll", note);
  }, [scroller]);
  useLayoutEffect(() => {
    if (isAtEnd.current && scroller.current) scroller.current.scrollLeft = scroller.current.scrollWidth;
  }, [scroller, newest]);
}

/** Brings a block into sight when it is chosen, by a search for example. */
function useShowChosen(scroller: Scroller, chosen: BlockNumber | null, height: number): void {
  useEffect(() => {
    const element = scroller.current;
    if (chosen === null || !element) return;
    const left = height * columnWidth;
    const isVisible = left >= element.scrollLeft && left + columnWidth <= element.scrollLeft + element.clientWidth;
    if (!isVisible) element.scrollLeft = left - (element.clientWidth - columnWidth) / 2;
  }, [scroller, chosen, height]);
}
