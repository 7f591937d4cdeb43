// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import type { ParticipantNumber } from "../../protocol";
import { BlockCard } from "../drawings/block";

export interface Branch {
  name: string;
  look: "first" | "second";
  /** Who found each block, the oldest first. */
  miners: ParticipantNumber[];
  isStale: boolean;
}

/** Competing chains as rows of blocks, so that their lengths can be compared. */
export function Branches({ branches }: { branches: Branch[] }): ReactNode {
  return (
    <div className="branches">
      {branches.map(({ name, look, miners, isStale }) => (
        <div key={look} className={look}>
          <p>{name}</p>
          <ol className="block-row">
            {miners.map((miner, index) => (
              <li key={index}>
                <BlockCard height={index + 1} miner={miner} state={isStale ? "stale" : undefined} />
              </li>
            ))}
          </ol>
        </div>
      ))}
    </div>
  );
}
