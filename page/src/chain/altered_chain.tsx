// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import type { Altered } from "#messages/run";
import type { ViewProps } from "../view";
import { withShortHashes } from "./owners";

interface Props extends ViewProps {
  altered: Altered;
}

const longestStrip = 50;

/** What the rules say to a forged block, and which links of the chain no longer fit. */
export function AlteredChain({ altered, run, names }: Props): ReactNode {
  const { blocks, checks, conclusion } = altered;
  const failed = checks.find(({ passed }) => !passed);
  return (
    <>
      <p className={failed ? "verdict refused" : "verdict"}>{failed ? `✕ This check fails: “${failed.what}”` : "✓ All checks pass"}</p>
      <ol className="strip">
        {blocks.slice(0, longestStrip).map(({ block, hash, previous, isValid, why }, index) => {
          const before = run.blocks[block].hash;
          const fits = index === 0 || previous === blocks[index - 1].hash;
          return (
            <li key={block} className={isValid ? "" : "broken"}>
              {index > 0 && (
                <span className={fits ? "link" : "link broken"}>
                  <span aria-hidden="true">{fits ? "" : "✕"}</span>
                  <span className="unseen">{fits ? "fits the block before" : "does not fit the block before"}</span>
                </span>
              )}
              <div className="strip-block">
                <b>
                  {isValid ? "" : "✕ "}Block {names[block]}
                </b>
                <dl>
                  <dt>prev</dt>
                  <dd>
                    <code>{start(previous)}</code>
                  </dd>
                  <dt>hash</dt>
                  <dd>
                    {hash === before ? (
                      <code>{start(hash)}</code>
                    ) : (
                      <>
                        <s translate="no">{start(before)}</s> <code>{start(hash)}</code>
                      </>
                    )}
                  </dd>
                </dl>
                <small>{why}</small>
              </div>
            </li>
          );
        })}
      </ol>
      {blocks.length > longestStrip && <p>{blocks.length - longestStrip} later blocks are not shown.</p>}
      <p className="conclusion">{conclusion}</p>
      <h3>Checks of block {names[blocks[0].block]}, in their order</h3>
      <ul className="checks">
        {checks.map(({ what, isMade, passed, detail }) => (
          <li key={what} className={!isMade ? "soft" : passed ? "passed" : "failed"}>
            <span aria-hidden="true">{!isMade ? "–" : passed ? "✓" : "✕"}</span>
            <span>
              {what}
              {isMade ? <span className="unseen">: {passed ? "passed" : "failed"}</span> : <b>: not checked</b>}
              {detail !== "" && <small>{withShortHashes(detail)}</small>}
            </span>
          </li>
        ))}
      </ul>
    </>
  );
}

/** The first digits of a hash. The zeros come from the proof of work. */
function start(hash: string): string {
  return `${hash.slice(0, 8)}…`;
}
