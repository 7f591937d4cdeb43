// SPDX-License-Identifier: Apache-2.0
// Payments as lines of a list, and in blocks.
import type { ReactNode } from "react";
import type { Owner, ParticipantNumber } from "#messages/run";
import { localAmount, t } from "../../language/language";
import { hasTwoReadings, readAmount } from "../../texts";
import { BlockCard, BlockHashes, Hash } from "../drawings/block";
import { Face } from "../drawings/face";
import { Coin } from "../drawings/things";
import { type Line, nameOf } from "../world";

export const lineText = ({ payer, payee }: Line): string => `${nameOf(payer)} → ${nameOf(payee)}`;

const faceOf = (who: Owner | null): ReactNode => typeof who === "number" && <Face who={who} />;

export type LineState = "written" | "pending" | "refused";

export const stateText: Record<LineState, string> = { written: t("in the ledger"), pending: t("pending"), refused: t("refused") };
const stateSigns: Record<LineState, string> = { written: "✓", pending: "…", refused: "✕" };

/** The child takes the place of the amount. With a state, the line ends with its sign. */
export function LedgerLine({ line, state, children }: { line: Line; state?: LineState; children?: ReactNode }): ReactNode {
  return (
    <p className={state ? `ledger-line is-${state}` : "ledger-line"}>
      <span translate="no">
        {faceOf(line.payer)} {lineText(line)} {faceOf(line.payee)}
      </span>
      <span>
        {children ?? line.amount} <Coin />
        {state && (
          <b className="state" role="img" aria-label={stateText[state]}>
            {stateSigns[state]}
          </b>
        )}
      </span>
    </p>
  );
}

const mostCharacters = 6;

export const amountAdvice = t("Type an amount such as {amount}.", { amount: localAmount("9.50") });

/** Null unless the text is the same amount in every language. */
export function typedAmount(text: string): number | null {
  const typed = text.slice(0, mostCharacters);
  return hasTwoReadings(typed) ? null : readAmount(typed);
}

export function AmountField({ value, change }: { value: string; change: (text: string) => void }): ReactNode {
  return (
    <input
      aria-label={t("Amount")}
      aria-invalid={typedAmount(value) === null}
      inputMode="decimal"
      maxLength={mostCharacters}
      value={value}
      onFocus={({ target }) => target.select()}
      onChange={({ target }) => change(target.value)}
    />
  );
}

/** The amount that was typed in place of another one; null if it is the same or none. */
export function changedAmount(typed: string | undefined, original: string): number | null {
  const amount = typedAmount(typed ?? original);
  return amount === readAmount(original) ? null : amount;
}

export interface ShownBlock {
  previous: string;
  hash: string;
  miner: ParticipantNumber | null;
  lines: ReactNode;
}

/** A chain, the oldest block first. Hashes that are not among `honest` are marked. */
export function Blocks({ blocks, honest }: { blocks: ShownBlock[]; honest: string[] }): ReactNode {
  const lookOf = (hash: string): string => (honest.includes(hash) ? "" : "refused");
  return (
    <ol className="linked-blocks first">
      {blocks.map(({ previous, hash, miner, lines }, index) => {
        const isBroken = index > 0 && blocks[index - 1].hash !== previous;
        return (
          <li key={index} className={isBroken ? "broken" : undefined} aria-label={isBroken ? t("Block {height} does not fit the one before", { height: index + 1 }) : t("Block {height}", { height: index + 1 })}>
            <BlockCard height={index + 1} miner={miner} state={isBroken ? "refused" : undefined}>
              <div>{lines}</div>
              <BlockHashes previous={<Hash hash={previous} look={lookOf(previous)} />} hash={<Hash hash={hash} look={lookOf(hash)} />} />
            </BlockCard>
          </li>
        );
      })}
    </ol>
  );
}
