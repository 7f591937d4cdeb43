// SPDX-License-Identifier: Apache-2.0
// What a student has done and owns when the lesson is over. It needs no connection.
import type { ReactNode } from "react";
import { amountText } from "../../moment";
import { counted } from "../../texts";
import { Hash, Line, type ScreenProps } from "./parts";

export function Ending({ ledger }: ScreenProps): ReactNode {
  const { mined, stale, paid, received } = ledger.deeds;
  return (
    <>
      <section className="card task payment" role="status">
        <h2>The lesson is over</h2>
        <p>No bank kept this ledger. Your phone has checked each block of it.</p>
      </section>
      <section className="card">
        <h2 className="soft small">Your own ledger says that you own</h2>
        <p className="figure">{amountText(ledger.balance)} BZT</p>
        <p className="soft small">All coins together are {amountText(ledger.supply)} BZT. Payments that are in no block do not count.</p>
      </section>
      <section className="card">
        <h2>What you did</h2>
        <ul className="lines">
          <Line left="You mined">{mined > 0 ? `${mined} of ${counted(ledger.height, "block")}` : "no blocks"}</Line>
          {stale.length > 0 && <Line left="You lost the race with">{counted(stale.length, "block")}</Line>}
          <Line left="You made">{counted(paid, "payment")}</Line>
          <Line left="You got">{counted(received, "payment")}</Line>
        </ul>
      </section>
      <section className="card">
        <p>
          Your chain ends with <Hash hash={ledger.tip} /> Compare it with a classmate's: the same hash means the same history.
        </p>
      </section>
    </>
  );
}
