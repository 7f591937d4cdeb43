// SPDX-License-Identifier: Apache-2.0
// The phone's own copy of the chain, and what it has checked and refused.
import type { ReactNode } from "react";
import { withShortHashes } from "../../chain/owners";
import { checksUntil, ruleOf } from "../../chain/rules";
import { amountText } from "../../moment";
import { counted } from "../../texts";
import type { Refused } from "../protocol";
import { Hash, Line, Name, Names, type ScreenProps } from "./parts";

function LastRefusal(props: ScreenProps & { refused: Refused }): ReactNode {
  const { from, isBlock, rule, detail } = props.refused;
  return (
    <section className="card task refused">
      <h2>Your phone refused a {isBlock ? "block" : "payment"}</h2>
      <p>
        It came from <Name {...props} seat={from} />. {ruleOf(rule).title}. {withShortHashes(detail)} You did not pass it on.
      </p>
      {isBlock && (
        <ul className="checked small" aria-label="What your phone checked">
          {checksUntil(rule).map(({ what, passed }) => (
            <li key={what} className={passed ? undefined : "verdict refused"}>
              <span className={passed ? "verdict payment" : undefined}>{passed ? "✓" : "✕"}</span> {what}
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}

export function ChainScreen(props: ScreenProps): ReactNode {
  const { ledger } = props;
  return (
    <>
      {ledger.refused.length > 0 && <LastRefusal {...props} refused={ledger.refused[0]} />}
      <section className="card">
        <h2>Your copy of the chain</h2>
        <p className="soft small">
          Your phone has checked each block itself, and {counted(ledger.signatures, "signature")}. It holds{" "}
          {counted(ledger.waiting, "payment")} for the next block. All coins together are {amountText(ledger.supply)} BZT.
        </p>
        <ul className="lines">
          {ledger.chain.map(({ height, hash, miner, payments, isStale }) => (
            <Line
              key={hash}
              className={isStale ? "lost" : undefined}
              left={
                <>
                  <b>{height}</b> <Name {...props} seat={miner} /> · {isStale ? "lost the race" : counted(payments, "payment")}
                </>
              }
            >
              <Hash hash={hash} />
            </Line>
          ))}
        </ul>
      </section>
      <section className="card">
        <h2>Your neighbours</h2>
        <p>{ledger.neighbours.length > 0 ? <Names {...props} seats={ledger.neighbours} /> : "Nobody just now."}</p>
      </section>
      {ledger.refused.length > 1 && (
        <section className="card">
          <h2>Refused before</h2>
          <ul>
            {ledger.refused.slice(1).map(({ from, isBlock, rule }, index) => (
              <li key={ledger.refusals - index}>
                A {isBlock ? "block" : "payment"} from <Name {...props} seat={from} />. {ruleOf(rule).title}.
              </li>
            ))}
          </ul>
        </section>
      )}
    </>
  );
}
