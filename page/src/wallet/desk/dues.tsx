// SPDX-License-Identifier: Apache-2.0
// The runs of dues: charging the next one, and ticking off who has paid.
import type { ReactNode } from "react";
import type { Desk, DeskOrder, Member } from "#messages/desk";
import { locale, localAmount, plural, t } from "../../language/language";
import { useUnit } from "../../unit";
import { go, newKey } from "../navigation";
import { Field, Form, Money, Note, Page, refusal, type Typed } from "../parts";
import { ask } from "../wallet";
import { byName, Go, Order, type DeskProps } from "./parts";

export const millisecondsPerDay = 86_400_000;

export const DayField = (): ReactNode => <Field label={t("Day, unless it is today")} name="day" type="date" min="2000-01-01" max="2099-12-31" />;
export const dayIn = (typed: Typed): number => Date.parse(typed("day")) / millisecondsPerDay || 0;

const present = ({ members }: Desk): Member[] => byName(members.filter(({ hasLeft }) => !hasLeft));

function monthName(fromNow: number): string {
  const today = new Date();
  return new Date(today.getFullYear(), today.getMonth() + fromNow).toLocaleDateString(locale(), { month: "long", year: "numeric" });
}

/** Gives the month or the year after the last run that is named so; empty if none is. */
function nextPeriod({ runs }: Desk): string {
  const months = Array.from({ length: 48 }, (_, index) => monthName(index - 24));
  const last = runs.find(({ name }) => /^\d{4}$/.test(name) || months.includes(name))?.name ?? "";
  return months.includes(last) ? monthName(months.indexOf(last) - 23) : last && `${Number(last) + 1}`;
}

/** The fields of a new run. Members with the same rate share one, and each can have her own. */
export function Rates({ desk }: { desk: Desk }): ReactNode {
  const { unit } = useUnit();
  const members = present(desk);
  const rates = [...new Set(members.map(({ rate }) => rate))].sort((one, other) => Number(other) - Number(one));
  const countOf = (rate: string): number => members.filter((each) => each.rate === rate).length;
  const usual = rates.filter(Number).sort((one, other) => countOf(other) - countOf(one)).at(0) ?? "";
  const labelOf = (rate: string): string => {
    const count = countOf(rate);
    if (rates.length === 1) return t("Amount for each member, in {unit}", { unit });
    if (!rate) return plural("Amount for {count} member without a rate", "Amount for each of {count} members without a rate", count);
    return plural("Amount for {count} member with the rate {rate}", "Amount for each of {count} members with the rate {rate}", count, { rate: localAmount(rate) });
  };
  return (
    <>
      <Field label={t("For which period")} name="text" defaultValue={nextPeriod(desk) || monthName(0)} required />
      {rates.map((rate) => <Field key={rate} label={labelOf(rate)} name={`rate ${rate}`} inputMode="decimal" defaultValue={localAmount(rate || usual)} />)}
      <p className="soft small">{t("Anybody can read the period, so put no name there.")}</p>
      {rates.some(Boolean) && (
        <label className="choice">
          <input type="checkbox" name="keepsRates" /> {t("This is a single charge, such as for a trip: keep the rates")}
        </label>
      )}
      <details>
        <summary>{t("Leave somebody out, or change one rate")}</summary>
        <div className="stack">
          {members.map(({ id, name, rate }) => (
            <div key={id} className="payer">
              <label className="choice">
                <input type="checkbox" name={id} defaultChecked /> <Note text={name} />
              </label>
              <input name={`own ${id}`} aria-label={t("Rate of {name}", { name })} inputMode="decimal" autoComplete="off" placeholder={localAmount(rate)} />
            </div>
          ))}
        </div>
      </details>
    </>
  );
}

export function ratesIn(typed: Typed, desk: Desk): Pick<DeskOrder, "members" | "rates" | "keepsRates"> {
  const chosen = desk.members.filter(({ id }) => typed(id));
  const rates = chosen.map(({ id, rate }) => typed(`own ${id}`).trim() || typed(`rate ${rate}`).trim());
  if (rates.includes("")) throw refusal(t("the amount is missing"), t("write it as 2.50 or 2,50"));
  return { members: chosen.map(({ id }) => id), rates, keepsRates: typed("keepsRates") !== "" };
}

function Payers({ run: { name, debtors }, desk }: { run: Desk["runs"][number]; desk: Desk }): ReactNode {
  const owed = new Map(debtors.map(({ member, amount }) => [member, amount]));
  const tickOff = async (typed: Typed): Promise<void> => {
    const ticked = debtors.filter(({ member }) => typed(member));
    const [members, rates] = [ticked.map(({ member }) => member), ticked.map(({ amount }) => amount)];
    const order: DeskOrder = { kind: "tickOff", key: newKey(), text: name, members, rates, booking: typed("booking"), day: dayIn(typed) };
    await ask("deskStep", order);
    go({ name: "order", order });
  };
  return (
    <Form action={t("Book the ticked dues")} look="secondary" submit={tickOff}>
      {byName(desk.members.filter(({ id }) => owed.has(id))).map((member) => (
        <label key={member.id} className="choice payer">
          <input type="checkbox" name={member.id} /> <Note text={member.name} /> <Money amount={owed.get(member.id) ?? ""} />
        </label>
      ))}
      <label>
        {t("They have paid")}
        <select name="booking">
          <option value="dues by bank">{t("by bank")}</option>
          <option value="dues in cash">{t("in cash")}</option>
        </select>
      </label>
      <DayField />
    </Form>
  );
}

export function DuesPage({ desk }: DeskProps): ReactNode {
  const [members, period] = [present(desk), nextPeriod(desk)];
  const isKnown = period !== "" && members.every(({ rate }) => rate) && members.some(({ rate }) => Number(rate) > 0);
  const next = { kind: "charge", text: period, members: members.map(({ id }) => id), rates: members.map(({ rate }) => rate) } as const;
  return (
    <Page title={t("Dues")}>
      <p>{t("Each member's phone shows what is owed, with a button to pay it. Tick off here who has paid by bank or in cash.")}</p>
      {isKnown && <Order order={next} look="primary">{t("Charge {period}", { period })}</Order>}
      <Go to={{ name: "form", kind: "charge" }} look={isKnown ? "" : "primary"}>{isKnown ? t("Charge other dues") : t("Charge dues")}</Go>
      <ul className="stack">
        {desk.runs.map((run, index) => (
          <li key={run.name} className="card stack">
            <p className="payer"><strong><Note text={run.name} /></strong> <Money amount={run.sum} /></p>
            <p className="soft small">{t("{paid} of {charged} have paid.", { paid: run.charged - run.debtors.length, charged: run.charged })}</p>
            {run.debtors.length > 0 && (
              <details open={index === 0}>
                <summary>{t("Who still owes")}</summary>
                <Payers run={run} desk={desk} />
              </details>
            )}
            <Order order={{ kind: "withdraw", text: run.name }} look="plain link">{t("Cancel these dues")}</Order>
          </li>
        ))}
      </ul>
    </Page>
  );
}
