// SPDX-License-Identifier: Apache-2.0
// What a student has done and owns when the lesson is over. It needs no connection.
import type { ReactNode } from "react";
import { plural, t } from "../../language/language";
import { rich } from "../../language/rich";
import { amountText } from "../../moment";
import { Hash, type ScreenProps } from "./parts";

export function Ending({ ledger }: ScreenProps): ReactNode {
  const { mined, stale, paid, received } = ledger.deeds;
  return (
    <>
      <section className="card task payment" role="status">
        <h2>{t("The lesson is over")}</h2>
        <p>{t("No bank kept this ledger. Your phone has checked each block of it.")}</p>
      </section>
      <section className="card">
        <h2 className="soft small">{t("Your own ledger says that you own")}</h2>
        <p className="figure">{amountText(ledger.balance)} BZT</p>
        <p className="soft small">
          {t("All coins together are {amount} BZT.", { amount: amountText(ledger.supply) })} {t("Payments that are in no block do not count.")}
        </p>
      </section>
      <section className="card">
        <h2>{t("What you did")}</h2>
        <ul className="lines">
          <li>{mined > 0 ? plural("You mined {mined} of {count} block", "You mined {mined} of {count} blocks", ledger.height, { mined }) : t("You mined no blocks")}</li>
          {stale.length > 0 && <li>{plural("You lost the race with {count} block", "You lost the race with {count} blocks", stale.length)}</li>}
          <li>{plural("You made {count} payment", "You made {count} payments", paid)}</li>
          <li>{plural("You got {count} payment", "You got {count} payments", received)}</li>
        </ul>
      </section>
      <section className="card">
        <p>
          {rich("Your chain ends with {hash} Compare it with a classmate's: the same hash means the same history.", { hash: <Hash hash={ledger.tip} /> })}
        </p>
      </section>
    </>
  );
}
