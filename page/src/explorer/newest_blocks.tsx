// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import { counted } from "../texts";
import { amountText } from "../moment";
import { unitsOf, type BlockWithIds } from "./node";
import { linkToBlock, type Selection } from "./selection";
import { agoText, bytesText } from "./texts";
import type { NodeState } from "./watch";

interface Props {
  state: NodeState;
  selection: Selection;
  showMore: () => void;
}

/** So that blocks without payments look empty, even among themselves. */
const fullBoxMin = 1000;

/** A box for each block, filled by its size, with a line for its fees. */
export function NewestBlocks({ state, selection, showMore }: Props): ReactNode {
  const { blocks, pool, chain, at } = state;
  const fullBox = Math.max(fullBoxMin, ...blocks.map(({ size }) => size));
  const highestFees = Math.max(...blocks.map(({ fees }) => fees ?? 0));
  const oldest = blocks[blocks.length - 1];
  return (
    <section className="card newest-blocks">
      <h2>Newest blocks</h2>
      <ul className="boxes">
        <li className="box next">
          <b>{(chain.blocks + 1).toLocaleString("en")} ?</b>
          <span>next block</span>
          <span>{pool.count === 0 ? "nothing waits" : `${counted(pool.count, "payment")}`}</span>
        </li>
        {blocks.map((block) => (
          <li key={block.hash}>
            <a
              className="box"
              href={linkToBlock(block.hash)}
              aria-current={selection?.kind === "block" && selection.hash === block.hash ? "true" : undefined}
              title={titleOf(block)}
            >
              <i className="size" style={{ height: `${(100 * block.size) / fullBox}%` }} />
              {block.fees !== undefined && block.fees > 0 && (
                <i className="fees" style={{ width: `${(100 * block.fees) / highestFees}%` }} />
              )}
              <b>{block.height.toLocaleString("en")}</b>
              <span>{block.height === 0 ? "genesis" : counted(block.tx.length - 1, "payment")}</span>
              <span>{agoText(at - block.time)}</span>
            </a>
          </li>
        ))}
      </ul>
      <p className="boxes-legend soft small">
        <span>
          <i className="size" /> size, up to {bytesText(fullBox)}
        </span>
        {highestFees > 0 && (
          <span>
            <i className="fees" /> fees, up to {amountText(unitsOf(highestFees))} BZT
          </span>
        )}
        {oldest.height > 0 && (
          <button type="button" onClick={showMore}>
            Show older blocks
          </button>
        )}
      </p>
    </section>
  );
}

const titleOf = ({ size, fees }: BlockWithIds): string =>
  fees ? `${bytesText(size)}, fees ${amountText(unitsOf(fees))} BZT` : bytesText(size);
