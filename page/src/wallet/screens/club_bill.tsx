// SPDX-License-Identifier: Apache-2.0
// What a payer sees in place of an address if the club's register vouches for the payee.
import { useEffect, useState, type ReactNode } from "react";
import type { ClubPayee, Order, View } from "#messages/wallet";
import { t } from "../../language/language";
import { rich } from "../../language/rich";
import { useUnit } from "../../unit";
import { replace } from "../navigation";
import { errorText, Money, Note } from "../parts";
import { quantityMax } from "../requests";
import { ask } from "../wallet";
import { duesText } from "./entry";

/** Gives what the register says of an order: a payee, null for nothing, or why it refuses. It is undefined until that is known. */
export function useClubPayee(order: Order, view: View): ClubPayee | string | null | undefined {
  const [payee, setPayee] = useState<ClubPayee | string | null | undefined>(view.club ? undefined : null);
  const news = view.club && [view.state, view.progress.checked, view.club.isRead].join();
  // eslint-disable-next-line react-hooks/exhaustive-deps -- each order has a component of its own
  useEffect(() => void (news && ask("clubPayee", order).catch(errorText).then(setPayee)), [news]);
  return payee;
}

function Quantity({ order }: { order: Order }): ReactNode {
  const quantity = order.quantity ?? 1;
  const choose = (next: number) => () => replace({ name: "confirm", order: { ...order, quantity: next } });
  return (
    <div className="quantity" role="group" aria-label={t("Quantity")}>
      <button type="button" aria-label={t("One fewer")} disabled={quantity === 1} onClick={choose(quantity - 1)}>
        −
      </button>
      <output>{quantity}</output>
      <button type="button" aria-label={t("One more")} disabled={quantity === quantityMax} onClick={choose(quantity + 1)}>
        +
      </button>
    </div>
  );
}

export function ClubBill({ payee: { kind, note, run, price, isForOther }, order, amount, club }: { payee: ClubPayee; order: Order; amount: string; club: string }): ReactNode {
  const { unit } = useUnit();
  return (
    <section className="card goods">
      <p className="soft">
        ✓ <Note text={club} />
      </p>
      <p className="lead">
        <Note text={{ sign: note, dues: duesText(note, run), cashOut: t("Cash out") }[kind]} />
      </p>
      <p className="balance">
        <Money amount={price || amount} /> <span className="unit">{unit}</span>
      </p>
      {price && <Quantity order={order} />}
      {isForOther && <p className="warning">{rich("These dues are not charged to this wallet. The link says: {note}", { note: <Note text={order.note} /> })}</p>}
      {kind === "cashOut" && <p>{t("The treasurer gives you this in cash. Pay only while you are at the desk.")}</p>}
    </section>
  );
}
