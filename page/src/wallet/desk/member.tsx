// SPDX-License-Identifier: Apache-2.0
// One member at the desk, and a card that the treasurer has scanned.
import type { ReactNode } from "react";
import type { Member } from "#messages/desk";
import { localAmount, t } from "../../language/language";
import { rich } from "../../language/rich";
import { openLink } from "../navigation";
import { Link, Money, Note, Page } from "../parts";
import { isDeskSlot, type Opened } from "../requests";
import { duesText } from "../screens/entry";
import { DeskHome, PaymentList } from "./home";
import { byName, Figure, Go, memberOf, Order, type DeskProps } from "./parts";
import type { FormKind } from "./screens";

function Debts({ member: { id, debts } }: { member: Member }): ReactNode {
  return (
    <ul className="stack" aria-label={t("Dues")}>
      {debts.map(({ title, run, text, amount, request }, index) => (
        <li key={index} className="card due">
          <p>{rich("Owes <b>{amount}</b> for {run}", { amount: <Money amount={amount} />, run: <Note text={run || duesText(title, text)} /> })}</p>
          <Order order={{ kind: "withdraw", members: [id], text: run, request: run ? "" : request }} look="plain link">{t("Cancel these dues")}</Order>
        </li>
      ))}
    </ul>
  );
}

export function MemberPage({ id, desk, view, children }: DeskProps & { id: string; children?: ReactNode }): ReactNode {
  const member = memberOf(desk, id);
  if (!member) return <DeskHome desk={desk} view={view} />;
  const { name, address, isConfirmed, hasLeft, balance, owes, credit, stranded } = member;
  const form = (kind: FormKind, label: string, look = ""): ReactNode => <Go to={{ name: "form", kind, member: id }} look={look}>{label}</Go>;
  return (
    <Page title={name}>
      <dl className="figures">
        <Figure label={t("On the card")}>{address ? <Money amount={balance} /> : t("no card")}</Figure>
        <Figure label={credit ? t("Paid too much") : t("Owes")}><Money amount={credit || owes || "0.00"} /></Figure>
      </dl>
      {hasLeft && <p>{t("This member has left the club. To undo that, add the member again by this name.")}</p>}
      {stranded && <p className="soft small">{t("Former cards have {amount}, which only their holder can spend. A phone that still has such a card can move that money to the new one.", { amount: localAmount(stranded) })}</p>}
      {address && !isConfirmed && <Order order={{ kind: "confirm", members: [id], code: address }} look="primary">{t("Confirm the wallet")}</Order>}
      <nav className="actions">
        {isConfirmed && form("topUp", t("Top up"), "primary")}
        {address && form("cashOut", t("Cash out"))}
        {isConfirmed && form("expense", t("Pay an expense"))}
        {form("book", t("Book dues or a charge"))}
        {!hasLeft && form("replace", address ? t("Replace the card") : t("Give a new card"), address ? "" : "primary")}
        {form("rename", t("Rename"))}
      </nav>
      <Debts member={member} />
      <PaymentList desk={desk} view={view} />
      <footer>
        {address && <Order order={{ kind: "lose", members: [id] }} look="plain link">{t("The card is lost")}</Order>}
        {!hasLeft && <Order order={{ kind: "leave", members: [id] }} look="plain link">{t("Leaves the club")}</Order>}
        {children}
      </footer>
    </Page>
  );
}

export function Scanned({ address, opened: { others, network }, desk, view }: DeskProps & { address: string; opened: Opened }): ReactNode {
  const holder = desk.members.find((each) => each.address === address);
  const payIt = others.some(({ slot }) => !isDeskSlot(slot)) && <Link press={() => openLink(`#network=${network}&to=${address}`)}>{t("Pay this card from my own wallet")}</Link>;
  if (holder) return <MemberPage id={holder.id} desk={desk} view={view}>{payIt}</MemberPage>;
  if (address === desk.bar?.address) return <Page title={t("The bar's card")}><Go to={{ name: "bar" }}>{t("Bar and prices")}</Go></Page>;
  if (desk.usedCards.includes(address)) return <Page title={t("Former card")}><p>{t("This card is lost or replaced, so it is no blank one.")}</p></Page>;
  const members = byName(desk.members.filter(({ hasLeft }) => !hasLeft));
  return (
    <Page title={t("Who gets this card?")}>
      <Go to={{ name: "form", kind: "add", code: address }} look="primary">{t("A new member")}</Go>
      <Go to={{ name: "form", kind: "bar", code: address }}>{t("The bar")}</Go>
      {members.length > 0 && (
        <details>
          <summary>{t("A member who needs a new card")}</summary>
          <div className="stack">
            {members.map(({ id, name }) => (
              <Order key={id} order={{ kind: "replace", members: [id], code: address }}><Note text={name} /></Order>
            ))}
          </div>
        </details>
      )}
      {payIt}
    </Page>
  );
}
