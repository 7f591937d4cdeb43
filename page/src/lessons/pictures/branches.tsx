// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";

export interface Branch {
  name: string;
  look: "first" | "second";
  /** What is written on each block, the oldest first. */
  blocks: string[];
  /** Blocks that no longer count are dashed. */
  isDashed?: boolean;
}

/** Competing chains as rows of blocks, so that their lengths can be compared. */
export function Branches({ branches }: { branches: Branch[] }): ReactNode {
  const columns = Math.max(5, ...branches.map(({ blocks }) => blocks.length));
  return (
    <div className="branches">
      {branches.map(({ name, look, blocks, isDashed }) => (
        <div key={look} className={`${look}${isDashed ? " dashed" : ""}`}>
          <p>
            {name}: <b>{blocks.length}</b>
          </p>
          <div style={{ gridTemplateColumns: `repeat(${columns}, minmax(0, 1fr))`, gap: columns > 20 ? 1 : undefined }} aria-hidden="true" translate="no">
            {blocks.map((text, index) => (
              <i key={index} className={text === "" ? undefined : "written"}>
                {text}
              </i>
            ))}
          </div>
        </div>
      ))}
    </div>
  );
}
