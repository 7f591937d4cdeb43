// SPDX-License-Identifier: Apache-2.0
// The public chain above the student's, with those who mine them.
import type { ReactNode } from "react";
import type { Block } from "#messages/run";
import { t } from "../../language/language";
import type { Run } from "../../moment";
import { BlockCard, type BlockProps, Hash } from "../drawings/block";
import { Coin } from "../drawings/things";
import { lineOf, nameOf } from "../world";
import { price } from "./secret_chain";

export type LaneBlock = Partial<Pick<Block, "hash" | "miner" | "payments">> & Pick<BlockProps, "state">;

interface Lane {
  /** From height 1 on. */
  blocks: LaneBlock[];
  cast: ReactNode;
}

const columns = 5;

/** The heights that have room: the first, the last two of each chain, and then the lowest others. */
function heightsOf(lanes: Lane[]): number[] {
  const wanted = [1, ...lanes.flatMap(({ blocks: { length } }) => [length, length - 1]), 2, 3, 4, 5].filter((height) => height > 0);
  return Array.from(new Set(wanted)).slice(0, columns).sort((one, other) => one - other);
}

function Card({ run, height, block: { hash, miner, payments, state } }: { run: Run; height: number; block: LaneBlock }): ReactNode {
  return (
    <BlockCard height={height} miner={miner} state={state}>
      {payments?.map((payment) => (
        <p key={payment} className="block-payment" translate="no">
          <Coin amount={`${price}`} /> {`→ ${nameOf(lineOf(run, payment).payee)}`}
        </p>
      ))}
      {hash && <Hash hash={hash} digits={4} />}
    </BlockCard>
  );
}

export function Lanes({ run, theirs, own }: { run: Run; theirs: Lane; own: Lane }): ReactNode {
  const heights = heightsOf([theirs, own]);
  const lane = ({ blocks, cast }: Lane, look: string, label: string): ReactNode => (
    <div className={`lane ${look}`}>
      <ol className="block-row" aria-label={label}>
        {heights.filter((height) => height <= blocks.length).map((height, index) => (
          <li key={height} className={height > heights[index - 1] + 1 ? "after-gap" : undefined} data-skipped={`+${height - (heights[index - 1] ?? 0) - 1}`}>
            <Card run={run} height={height} block={blocks[height - 1]} />
          </li>
        ))}
      </ol>
      <div className="cast">{cast}</div>
    </div>
  );
  return (
    <div className="lanes">
      <svg className="drawing fork" viewBox="0 0 30 100" preserveAspectRatio="none" aria-hidden="true">
        <path className="first" d="M4 50C20 50 10 2 30 2" />
        <path className="second" d="M4 50C20 50 10 98 30 98" />
      </svg>
      <BlockCard height={0} />
      {lane(theirs, "first", t("Their chain"))}
      {lane(own, "second", t("Your chain"))}
    </div>
  );
}
