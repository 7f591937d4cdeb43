// SPDX-License-Identifier: Apache-2.0
// The runs of dues, and who has not paid.
import type { ReactNode } from "react";
import { listText, t } from "../../language/language";
import { Money, Note, Page } from "../parts";
import { byName, Go, Order, type DeskProps } from "./parts";

export function DuesPage({ desk: { runs, members } }: DeskProps): ReactNode {
  const debtorsOf = (name: string): string[] => byName(members.filter(({ debts }) => debts.some(({ run }) => run === name))).map((each) => each.name);
  return (
    <Page title={t("Dues")}>
      <p>{t("Each member's phone shows what is owed, with a button to pay it. For cash, open the member.")}</p>
      <Go to={{ name: "form", kind: "charge" }} look="primary">{t("Charge dues")}</Go>
      <ul className="stack">
        {runs.map(({ name, amount, charged, unpaid }) => (
          <li key={name} className="card sale">
            <strong><Note text={name} /></strong>
            <span className="amount"><Money amount={amount} /></span>
            <span className="soft small">
              {t("{paid} of {charged} have paid.", { paid: charged - unpaid, charged })} {unpaid > 0 && t("Still owing: {names}.", { names: listText(debtorsOf(name)) })}
            </span>
            <Order order={{ kind: "withdraw", text: name }} look="plain link">{t("Cancel these dues")}</Order>
          </li>
        ))}
      </ul>
    </Page>
  );
}
