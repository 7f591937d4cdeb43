// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import type { ParticipantNumber } from "#messages/run";
import { BlockCard } from "../drawings/block";
import type { Line } from "../world";
import { LedgerLine } from "./ledger";

export interface Branch {
  name: string;
  look: "first" | "second";
  /** Who found each block, the oldest first. */
  miners: ParticipantNumber[];
  isStale: boolean;
  /** A payment that was made on this side. */
  line: Line;
  isConfirmed: boolean;
}

/** Competing chains as rows of blocks, so that their lengths can be compared. */
export function Branches({ branches }: { branches: Branch[] }): ReactNode {
  return (
    <div className="branches">
      {branches.map(({ name, look, miners, isStale, line, isConfirmed }) => (
        <div key={look} className={look}>
          <p>{name}</p>
          <ol className="block-row">
            {miners.map((miner, index) => (
              <li key={index}>
                <BlockCard height={index + 1} miner={miner} state={isStale ? "stale" : undefined} />
              </li>
            ))}
          </ol>
          <LedgerLine line={line} state={isConfirmed ? "written" : "pending"} />
        </div>
      ))}
    </div>
  );
}
