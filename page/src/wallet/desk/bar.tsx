// SPDX-License-Identifier: Apache-2.0
// The bar's card, its prices, and the signs to print.
import type { ReactNode } from "react";
import type { Desk } from "#messages/desk";
import { t } from "../../language/language";
import { rich } from "../../language/rich";
import { QrCode } from "../../qr_code";
import { useUnit } from "../../unit";
import { Alert, Money, Note, Page } from "../parts";
import { ask } from "../wallet";
import { Go, newsOf, Order, useAnswer, type DeskProps } from "./parts";

const byDrink = (signs: Desk["signs"]): Desk["signs"] => [...signs].sort((one, other) => one.note.localeCompare(other.note));

export function BarPage({ desk: { bar, signs } }: DeskProps): ReactNode {
  const { unit } = useUnit();
  return (
    <Page title={(bar?.name ?? "") || t("The bar")}>
      {bar ? (
        <p>{rich("The bar's card has <b>{amount} {unit}</b>. Each phone that scans its secret code shows the till.", { amount: <Money amount={bar.balance} />, unit })}</p>
      ) : (
        <p>{t("The bar needs a blank card of its own, which gets the takings.")}</p>
      )}
      <ul className="stack" aria-label={t("Prices")}>
        {byDrink(signs).map(({ note, price, link }) => (
          <li key={link} className="card price">
            <strong><Note text={note} /></strong>
            <span>{price ? <Money amount={price} /> : t("any amount")}</span>
            <Go to={{ name: "form", kind: "price", text: note }} look="plain link">{t("Change")}</Go>
            <Order order={{ kind: "price", text: note }} look="plain link">{t("Remove")}</Order>
          </li>
        ))}
      </ul>
      {bar && <Go to={{ name: "form", kind: "price" }} look={signs.length === 0 ? "primary" : ""}>{t("Add a drink")}</Go>}
      {signs.length > 0 && <Go to={{ name: "signs" }} look="primary">{t("Print the signs")}</Go>}
      <Go to={{ name: "form", kind: "bar" }} look={bar ? "plain link" : "primary"}>{bar ? t("Replace the bar's card") : t("Give the bar a card")}</Go>
    </Page>
  );
}

export function Signs({ view }: DeskProps): ReactNode {
  const { unit } = useUnit();
  const desk = useAnswer(() => ask("desk", { entries: 0, member: "", forPrint: true }), newsOf(view));
  return (
    <Page title={t("Print the signs")} hasSheet>
      {typeof desk === "string" && <Alert>{desk}</Alert>}
      {desk && typeof desk !== "string" && (
        <>
          <button type="button" className="primary" onClick={() => print()}>
            {t("Print")}
          </button>
          <div className="sheet signs">
            {byDrink(desk.signs).map(({ note, price, link }) => (
              <section key={link}>
                <p><Note text={view.name} /></p>
                <h2><Note text={note} /></h2>
                <p className="lead">{price && <><Money amount={price} /> {unit}</>}</p>
                <QrCode text={link} name={note} />
                <p>{t("Scan to pay")}</p>
              </section>
            ))}
          </div>
        </>
      )}
    </Page>
  );
}
