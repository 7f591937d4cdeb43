// SPDX-License-Identifier: Apache-2.0
// Only a member can turn her money into cash, so the desk shows a code that she pays.
import { useState, type ReactNode } from "react";
import { localAmount, t } from "../../language/language";
import { rich } from "../../language/rich";
import { QrCode } from "../../qr_code";
import { Alert, Copyable, Page } from "../parts";
import { When } from "../screens/entry";
import { Problems } from "../screens/state";
import { ask } from "../wallet";
import { Go, memberOf, newsOf, Order, partyText, useAnswer, type DeskProps } from "./parts";
import type { CashOut, Desk } from "./protocol";

/** It says to give cash only for a payment of this member that has come while the screen was open. */
function Paid({ payment, member, isNews, desk }: { payment: CashOut["payments"][0]; member: string; isNews: boolean; desk: Desk }): ReactNode {
  const values = { name: partyText(payment, desk), amount: localAmount(payment.amount) };
  if (payment.member !== member || payment.party !== "member") {
    return (
      <>
        <Alert>{t("{amount} has come from another wallet: {name}. Give no cash for it, but give it back. Until you do, the books count it as cash that was paid out.", values)}</Alert>
        <Order order={{ kind: "refund", id: payment.id, output: payment.output }}>{t("Give it back")}</Order>
      </>
    );
  }
  if (!isNews) return <p className="card">{rich("{name} has paid {amount} {time}. Check whether the cash was paid out.", { ...values, time: <When seconds={payment.time} /> })}</p>;
  return (
    <>
      <p className="card receipt safe when" role="status">{t("✓ {name} has paid. Pay out {amount} in cash.", values)}</p>
      <p>{t("If this only undoes a wrong top-up, pay out no cash that you did not get.")}</p>
    </>
  );
}

export function CashOutPage({ terms: { member, amount, key }, desk, view }: DeskProps & { terms: { member: string; amount: string; key: string } }): ReactNode {
  const [before, setBefore] = useState<number | null>(null);
  const answer = useAnswer(() => ask("cashOut", { amount, key }), newsOf(view));
  const code = typeof answer === "string" ? null : answer;
  if (code && before === null) setBefore(code.payments.length);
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
      {code?.payments.map((payment, index) => <Paid key={index} payment={payment} member={member} isNews={index >= (before ?? Infinity)} desk={desk} />)}
      {code && code.payments.length > 0 && <Go to={{ name: "member", member }} look="primary">{t("Go on")}</Go>}
    </Page>
  );
}
