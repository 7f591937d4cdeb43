// SPDX-License-Identifier: Apache-2.0
// The phone's own copy of the chain, and what it has checked and refused.
import type { ReactNode } from "react";
import type { Refused } from "#messages/class";
import { withShortHashes } from "../../chain/owners";
import { locale, plural, t } from "../../language/language";
import { rich } from "../../language/rich";
import { amountText } from "../../moment";
import { sentence } from "../../texts";
import { checksOf, ruleTitle } from "../rules";
import { Hash, Line, Name, Names, paymentsText, type ScreenProps } from "./parts";

function LastRefusal(props: ScreenProps & { refused: Refused }): ReactNode {
  const { from, isBlock, rule, detail } = props.refused;
  return (
    <section className="card task refused">
      <h2>{isBlock ? t("Your phone refused a block") : t("Your phone refused a payment")}</h2>
      <p>
        {rich("It came from {name}.", { name: <Name {...props} seat={from} /> })} {sentence(ruleTitle(rule))}{" "}
        {locale() === "en" && withShortHashes(detail)} {t("You did not pass it on.")}
      </p>
      {isBlock && (
        <ul className="checked small" aria-label={t("What your phone checked")}>
          {checksOf(rule).map(({ what, passed }) => (
            <li key={what} className={passed ? undefined : "verdict refused"}>
              <span className={passed ? "verdict payment" : undefined}>{passed ? "✓" : "✕"}</span> {what}
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}

const originOf = (isBlock: boolean, name: ReactNode): ReactNode => (isBlock ? rich("A block from {name}.", { name }) : rich("A payment from {name}.", { name }));

export function ChainScreen(props: ScreenProps): ReactNode {
  const { ledger } = props;
  return (
    <>
      {ledger.refused.length > 0 && <LastRefusal {...props} refused={ledger.refused[0]} />}
      <section className="card">
        <h2>{t("Your copy of the chain")}</h2>
        <p className="soft small">
          {plural("Your phone has checked each block itself, and {count} signature.", "Your phone has checked each block itself, and {count} signatures.", ledger.signatures)}{" "}
          {plural("It holds {count} payment for the next block.", "It holds {count} payments for the next block.", ledger.waiting)}{" "}
          {t("All coins together are {amount} BZT.", { amount: amountText(ledger.supply) })}
        </p>
        <ul className="lines">
          {ledger.chain.map(({ height, hash, miner, payments, isStale }) => (
            <Line
              key={hash}
              className={isStale ? "lost" : undefined}
              left={
                <>
                  <b>{height}</b> {miner === props.self ? <span className="self">{t("you")}</span> : <Name {...props} seat={miner} />} ·{" "}
                  {isStale ? t("lost the race") : paymentsText(payments)}
                </>
              }
            >
              <Hash hash={hash} />
            </Line>
          ))}
        </ul>
      </section>
      <section className="card">
        <h2>{t("Your neighbours")}</h2>
        <p>{ledger.neighbours.length > 0 ? <Names {...props} seats={ledger.neighbours} /> : t("Nobody just now.")}</p>
      </section>
      {ledger.refused.length > 1 && (
        <section className="card">
          <h2>{t("Refused before")}</h2>
          <ul>
            {ledger.refused.slice(1).map(({ from, isBlock, rule }, index) => (
              <li key={ledger.refusals - index}>
                {originOf(isBlock, <Name {...props} seat={from} />)} {sentence(ruleTitle(rule))}
              </li>
            ))}
          </ul>
        </section>
      )}
    </>
  );
}
