// SPDX-License-Identifier: Apache-2.0
// The desk's first screen: the node's state, the main figures, and the members.
import { useEffect, useState, type ReactNode } from "react";
import type { Desk, DeskRow, Member } from "#messages/desk";
import { locale, localAmount, plural, t } from "../../language/language";
import { say } from "../../language/say";
import { go } from "../navigation";
import { Alert, errorText, Field, Link, Money, Note, Page } from "../parts";
import { entriesStep } from "../requests";
import { EntryCard, When } from "../screens/entry";
import { Problems, State } from "../screens/state";
import { ask } from "../wallet";
import { millisecondsPerDay } from "./dues";
import { byName, Figure, Go, Order, partyText, useAnswer, type DeskProps } from "./parts";

/** A problem may pass soon, as after a start. */
const statusMilliseconds = { well: 30_000, unwell: 2000 };
/** A longer list gets a field to search in. */
const membersAtAGlance = 8;

function Status(): ReactNode {
  const [looks, setLooks] = useState(0);
  // Each failure is a new object, so that it starts the timer again.
  const conditions = useAnswer(() => ask("status", {}).catch((error: unknown) => ({ why: errorText(error) })), `${looks}`);
  const isWell = Array.isArray(conditions) && !conditions.some(({ problem }) => problem);
  useEffect(() => {
    if (conditions === null) return;
    const timer = setTimeout(() => setLooks((count) => count + 1), statusMilliseconds[isWell ? "well" : "unwell"]);
    return () => clearTimeout(timer);
  }, [conditions, isWell]);
  if (conditions === null) return <p className="soft small">{t("One moment …")}</p>;
  if (!Array.isArray(conditions)) return <Alert>{typeof conditions === "string" ? conditions : conditions.why}</Alert>;
  const notes = conditions.length === 0 ? "" : plural("{count} note", "{count} notes", conditions.length);
  return (
    <details className={isWell ? "status" : "status warning"} open={!isWell}>
      <summary>{isWell ? [t("✓ The club's machine is well"), notes].filter(Boolean).join(" · ") : t("The club's machine needs attention")}</summary>
      {conditions.length > 0 && <p className="small">{t("Pass this on to whoever runs the machine:")}</p>}
      <ul className="stack small" lang="en">
        {conditions.map(({ advice, problem }) => (
          <li key={advice} className={problem ? "" : "soft"}>
            {advice}
          </li>
        ))}
      </ul>
    </details>
  );
}

export function remarksOn({ hasLeft, address, isConfirmed, owes, stranded }: Member): string {
  const wallet = address ? !isConfirmed && t("wallet not confirmed") : t("no card");
  return [hasLeft ? t("has left") : wallet, owes && t("owes {amount}", { amount: localAmount(owes) }), stranded && t("{amount} on former cards", { amount: localAmount(stranded) })].filter(Boolean).join(" · ");
}

function Members({ members }: { members: Member[] }): ReactNode {
  const [wanted, setWanted] = useState("");
  const plain = (name: string): string => name.trim().normalize("NFKD").replace(/\p{Mark}/gu, "").toLocaleLowerCase();
  const shown = members.filter((each) => (wanted ? plain(each.name).includes(plain(wanted)) : !each.isSettled));
  return (
    <>
      {(members.length > membersAtAGlance || members.some(({ isSettled }) => isSettled)) && (
        <Field label={t("Find a member, also one who has left")} type="search" value={wanted} onChange={({ target }) => setWanted(target.value)} />
      )}
      <ul className="rows" aria-label={t("Members")}>
        {byName(shown).map((member) => (
          <li key={member.id}>
            <Go to={{ name: "member", member: member.id }} look="card request">
              <strong><Note text={member.name} /></strong>
              <Money amount={member.balance} />
              {remarksOn(member) && <span className={`small ${member.owes ? "owing" : "soft"}`}>{remarksOn(member)}</span>}
            </Go>
          </li>
        ))}
      </ul>
    </>
  );
}

function FirstSteps({ desk: { members, bar, signs } }: Pick<DeskProps, "desk">): ReactNode {
  if (members.length > 0 && signs.length > 0) return null;
  return (
    <ol className="card steps">
      <li>{t("Print blank cards: one for each member, and one for the bar.")}</li>
      <li className={members.length > 0 ? "done" : ""}>{t("Add each member with a card, and top it up for cash.")}</li>
      <li className={bar && signs.length > 0 ? "done" : ""}>{t("Give the bar its card, set the prices, and print the signs.")}</li>
    </ol>
  );
}

export function DeskHome({ desk, view }: DeskProps): ReactNode {
  return (
    <Page title={view.name} corner={<State view={view} />} isWide>
      <Status />
      <Problems view={view} />
      {view.history.map((entry) => entry.status === "waiting" && entry.isOutgoing && <EntryCard key={entry.id} entry={entry} view={view} />)}
      {desk.formerHave && <Alert>{t("A former treasurer has {amount} of the club's money. That treasurer's desk can pass it on.", { amount: localAmount(desk.formerHave) })}</Alert>}
      {desk.needsZone && <Go to={{ name: "form", kind: "zone" }} look="primary">{t("Choose the club's time zone")}</Go>}
      <Notice text={t("These payments ask for cash, and the books have none for them.")} rows={desk.awaiting} desk={desk} />
      <Notice text={t("Blocks were undone, so these rows no longer count. Enter each again once. It still stays in this list for 30 days.")} rows={desk.undone} desk={desk} />
      <dl className="figures">
        <Figure label={t("The cash box should hold")}><Money amount={desk.cashBox} /></Figure>
        {desk.bank && <Figure label={t("The bank account should hold")}><Money amount={desk.bank} /></Figure>}
        <Figure label={t("Members have")}><Money amount={desk.owed} /></Figure>
      </dl>
      {desk.members.length === 0 && <Go to={{ name: "moveIn" }}>{t("Move in from a spreadsheet")}</Go>}
      <FirstSteps desk={desk} />
      <nav className="actions">
        <Go to={{ name: "form", kind: "add" }} look="primary">{t("Add a member")}</Go>
        <Go to={{ name: "cards" }}>{t("Print blank cards")}</Go>
        <Go to={{ name: "bar" }}>{t("Bar and prices")}</Go>
        <Go to={{ name: "dues" }}>{t("Dues")}</Go>
        <Go to={{ name: "form", kind: "book" }}>{t("Cash and bank")}</Go>
        <Go to={{ name: "report" }}>{t("Report")}</Go>
      </nav>
      {desk.members.length > 0 && <h2>{t("Members")}</h2>}
      {desk.members.length > 0 && <Members members={desk.members} />}
      <footer>
        <Link press={() => go({ name: "payments" })}>{t("Payments")}</Link>
        {desk.members.length > 0 && <Link press={() => go({ name: "moveIn" })}>{t("Move in from a spreadsheet")}</Link>}
        <Link press={() => go({ name: "form", kind: "handOver" })}>{t("Hand over")}</Link>
        <Link press={() => go({ name: "settings" })}>{t("Settings")}</Link>
        <Link press={() => void ask("lockDesk", {})}>{t("Lock")}</Link>
      </footer>
    </Page>
  );
}

function Rows({ rows, desk, label }: { rows: (DeskRow & { sign?: string })[]; desk: Desk; label: string }): ReactNode {
  return (
    <ul className="stack" aria-label={label}>
      {rows.map((row, index) => (
        <li key={index} className="card sale">
          <strong><Note text={[say(row.kind).replace(/^./u, (first) => first.toUpperCase()), row.note].filter(Boolean).join(", ")} /></strong>
          <span className="amount">
            {row.sign}
            <Money amount={row.amount} />
          </span>
          <span className="soft small">
            {row.day > 0 && <><Note text={new Date(row.day * millisecondsPerDay).toLocaleDateString(locale(), { dateStyle: "medium", timeZone: "UTC" })} /> · {t("entered:")} </>}
            <When seconds={row.time} />{row.party !== "none" && <> · <Note text={partyText(row, desk)} /></>}
          </span>
          {row.awaitsCash && <Order order={{ kind: "cashOut", id: row.id, output: row.output }} look="plain link">{t("Pay out the cash")}</Order>}
          {row.cancellation && <Order order={row.cancellation} look="plain link">{t("This was a mistake")}</Order>}
          {row.canRefund && <Order order={{ kind: "refund", id: row.id, output: row.output }} look="plain link">{t("Give it back")}</Order>}
        </li>
      ))}
    </ul>
  );
}

function Notice({ text, rows, desk }: { text: string; rows: DeskRow[]; desk: Desk }): ReactNode {
  return rows.length > 0 && <><Alert>{text}</Alert><Rows rows={rows} desk={desk} label={text} /></>;
}

export function PaymentList({ desk, view }: DeskProps): ReactNode {
  return (
    <>
      <Rows rows={desk.rows} desk={desk} label={t("Payments")} />
      {desk.rows.length >= view.entries && <Link press={() => void ask("showEntries", { entries: view.entries + entriesStep })}>{t("Show older payments")}</Link>}
    </>
  );
}

export function Payments(props: DeskProps): ReactNode {
  return (
    <Page title={t("Payments")}>
      <p className="soft">{t("These are the treasurers' payments and the bookings. The journal, which you can save with the report, has all rows.")}</p>
      <PaymentList {...props} />
    </Page>
  );
}
