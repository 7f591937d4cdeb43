// SPDX-License-Identifier: Apache-2.0
// A payment's path to the merkle root of its block, drawn from the root down.
import { type ReactNode, useState } from "react";
import type { BlockNumber, ShownPath, PaymentNumber } from "#messages/run";
import { useCalculation } from "../calculation";
import type { Run } from "../moment";
import { counted, sentence } from "../texts";
import "./merkle_path.css";
import { shortened } from "./owners";

interface Props {
  run: Run;
  block: BlockNumber;
  blockName: string;
  payment: PaymentNumber;
}

/** Asks for the hashes only while it is open. */
export function PathToRoot({ run, block, blockName, payment }: Props): ReactNode {
  const [isOpen, setOpen] = useState(false);
  const { answer, failure, isCurrent } = useCalculation(run, "path", isOpen ? { block, payment } : null);
  return (
    <details className="merkle-path" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>Proof that it is in block {blockName}</summary>
      {isCurrent && failure && <p role="alert">{`${sentence(failure.what)} ${sentence(failure.advice)}`}</p>}
      {isCurrent && answer && <Drawing path={answer} blockName={blockName} />}
    </details>
  );
}

function Drawing({ path, blockName }: { path: ShownPath; blockName: string }): ReactNode {
  const steps = [...path.steps].reverse();
  return (
    <>
      <ol aria-label="From the merkle root down to the payment">
        <li className="path-root">
          <Hash kind="own" hash={steps[0].parent} what={`merkle root, in the header of block ${blockName}`} />
        </li>
        {steps.map(({ sibling, side, covers }, level) => {
          const below = steps.at(level + 1);
          const pair = [
            <Hash key="own" kind="own" hash={below?.parent ?? path.leaf} what={below ? "hash of the two below" : "this payment, signed"} />,
            <Hash key="given" kind="given" hash={sibling} what={covers} />,
          ];
          return <li key={level}>{side === "left" ? pair.reverse() : pair}</li>;
        })}
      </ol>
      <p className="small">
        Read it from the bottom. Hash the payment with its signatures, which its id leaves out. Hash the result together with its
        sibling, and go on upwards. If you reach the root, the payment is in the block.
      </p>
      <p className="soft small">
        So a wallet needs only the header and {counted(steps.length, "sibling")} (dashed), not all{" "}
        {path.count.toLocaleString("en")} transactions. A block twice as large needs one sibling more.
      </p>
    </>
  );
}

function Hash({ kind, hash, what }: { kind: "own" | "given"; hash: string; what: string }): ReactNode {
  return (
    <div className={`path-${kind}`}>
      <code title={hash}>{shortened(hash)}</code>
      {what}
    </div>
  );
}
