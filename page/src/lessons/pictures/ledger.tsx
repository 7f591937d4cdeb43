// SPDX-License-Identifier: Apache-2.0
// Payments as lines of a list, and in blocks.
import type { ReactNode } from "react";
import { readAmount } from "../../texts";
import { type Line, nameOf } from "../world";

export const lineText = ({ payer, payee }: Line): string => `${nameOf(payer)} → ${nameOf(payee)}`;

/** The child takes the place of the amount. */
export function LedgerLine({ line, children }: { line: Line; children?: ReactNode }): ReactNode {
  return (
    <p className="ledger-line">
      <span translate="no">{lineText(line)}</span>
      <span>{children ?? line.amount}</span>
    </p>
  );
}

export function AmountField({ value, change }: { value: string; change: (text: string) => void }): ReactNode {
  return (
    <input
      aria-label="Amount"
      aria-invalid={readAmount(value) === null}
      inputMode="decimal"
      maxLength={6}
      value={value}
      onFocus={({ target }) => target.select()}
      onChange={({ target }) => change(target.value)}
    />
  );
}

/** The amount that was typed in place of another one; null if it is the same or none. */
export function changedAmount(typed: string | undefined, original: string): number | null {
  const amount = readAmount(typed?.slice(0, 6) ?? original);
  return amount === readAmount(original) ? null : amount;
}

/** The beginning of a hash. */
export function Hash({ hash, look = "" }: { hash: string; look?: string }): ReactNode {
  return (
    <code className={`short-hash ${look}`} translate="no">
      {hash.slice(0, 10)}…
    </code>
  );
}

export interface ShownBlock {
  previous: string;
  hash: string;
  lines: ReactNode;
}

/** A chain, the oldest block first. Hashes that are not among `honest` are marked. */
export function Blocks({ blocks, honest }: { blocks: ShownBlock[]; honest: string[] }): ReactNode {
  const lookOf = (hash: string): string => (honest.includes(hash) ? "" : "refused");
  return (
    <ol className="linked-blocks">
      {blocks.map(({ previous, hash, lines }, index) => {
        const isBroken = index > 0 && blocks[index - 1].hash !== previous;
        return (
          <li key={index} className={isBroken ? "broken" : undefined} aria-label={`Block ${index + 1}${isBroken ? ", which does not fit the one before" : ""}`}>
            <div>{lines}</div>
            <div className="block-hashes">
              <p>
                previous <Hash hash={previous} look={lookOf(previous)} />
              </p>
              <p>
                hash <Hash hash={hash} look={lookOf(hash)} />
              </p>
            </div>
          </li>
        );
      })}
    </ol>
  );
}
