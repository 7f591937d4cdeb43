// SPDX-License-Identifier: Apache-2.0
// Only a member can turn her money into cash, so the desk shows a code that she pays.
import type { ReactNode } from "react";
import type { CashOut, Desk } from "#messages/desk";
import { localAmount, t } from "../../language/language";
import { rich } from "../../language/rich";
import { QrCode } from "../../qr_code";
import { Alert, Copyable, Page } from "../parts";
import { When } from "../screens/entry";
import { Problems } from "../screens/state";
import { ask } from "../wallet";
import { Go, memberOf, newsOf, Order, partyText, useAnswer, type DeskProps } from "./parts";

function Paid({ payment, member, desk }: { payment: CashOut["payments"][0]; member: string; desk: Desk }): ReactNode {
  const { id, output, time, isHers, awaitsCash, canRefund } = payment;
  const values = { name: partyText(payment, desk), amount: localAmount(payment.amount) };
  if (!isHers) {
    return (
      <>
        <Alert>{t("{amount} has come from another wallet, or has gone back: {name}. Give no cash for it.", values)}</Alert>
        {canRefund && <Order order={{ kind: "refund", id, output }}>{t("Give it back")}</Order>}
      </>
    );
  }
  if (!awaitsCash) return <p className="card">{rich("{name} has paid {amount} {time}. Check whether the cash was paid out.", { ...values, time: <When seconds={time} /> })}</p>;
  return (
    <>
      <p className="card receipt safe when" role="status">{t("✓ {name} has paid {amount}.", values)}</p>
      <Order order={{ kind: "cashOut", members: [member], id, output }} look="primary">{t("Pay out the cash")}</Order>
    </>
  );
}

export function CashOutPage({ terms: { member, amount, key }, desk, view }: DeskProps & { terms: { member: string; amount: string; key: string } }): ReactNode {
  const answer = useAnswer(() => ask("cashOut", { member, amount, key }), newsOf(view));
  const code = typeof answer === "string" ? null : answer;
  const name = memberOf(desk, member)?.name ?? "";
  return (
    <Page title={t("Cash for {name}", { name })}>
      <Problems view={view} />
      {typeof answer === "string" && <Alert>{answer}</Alert>}
      {code?.payments.length === 0 && (
        <>
          <section className="card code">
            <QrCode text={code.link} name={t("the link below")} />
            <p role="status">{t("Let {name} scan this, and pay {amount}. Give no cash before this screen says so.", { name, amount: localAmount(amount) })}</p>
          </section>
          <Copyable label={t("Link")} action={t("Copy the link")} text={code.link} />
        </>
      )}
      {code?.payments.map((payment, index) => <Paid key={index} payment={payment} member={member} desk={desk} />)}
      {code && code.payments.length > 0 && <Go to={{ name: "member", member }}>{t("Go on")}</Go>}
    </Page>
  );
}
