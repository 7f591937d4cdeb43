// SPDX-License-Identifier: Apache-2.0
// The desk's forms. Each leads to the screen that says what its order will do.
import { useEffect, useRef, useState, type ReactNode } from "react";
import type { Desk, DeskOrder } from "#messages/desk";
import { localAmount, t } from "../../language/language";
import { useUnit } from "../../unit";
import { AmountField, amountIn } from "../amount_field";
import { go, newKey, openNewDesk, replace } from "../navigation";
import { Field, Form, Link, Page, refusal, type Typed } from "../parts";
import { isDeskSlot, type Opened } from "../requests";
import { ask } from "../wallet";
import { deviceZone } from "../worker/zones";
import { DayField, dayIn, Rates, ratesIn } from "./dues";
import { CodeField, memberOf, publicCode, type DeskProps } from "./parts";
import type { DeskScreen, FormKind } from "./screens";

type FormScreen = DeskScreen & { name: "form" };

function titleOf({ kind, member }: FormScreen, name: string): string {
  const titles: Record<FormKind, string> = {
    add: t("Add a member"),
    replace: t("A new card for {name}", { name }),
    rename: t("Rename {name}", { name }),
    topUp: t("Top up {name}", { name }),
    cashOut: t("Cash for {name}", { name }),
    expense: t("Pay {name} an expense", { name }),
    book: member ? t("Book for {name}", { name }) : t("Cash and bank"),
    charge: t("Charge dues"),
    bar: t("The bar's card"),
    price: t("Set a price"),
    handOver: t("Hand over"),
    zone: t("Time zone"),
  };
  return titles[kind];
}

/** Each value is the name of a kind of booking. A minus before it makes a reversal. */
function BookingKinds({ isOfMember }: { isOfMember: boolean }): ReactNode {
  const kinds = isOfMember
    ? {
        "dues in cash": t("The member pays dues in cash"),
        "dues by bank": t("The member pays dues by bank"),
        "-dues in cash": t("The member gets cash back"),
        "-dues by bank": t("The member gets a transfer back"),
        charge: t("Charge the member, such as for a lost key"),
        "opening debt": t("The member owed this before these books"),
        "write-off": t("Write a debt off"),
      }
    : {
        "cash in": t("Into the cash box, such as a donation"),
        "cash spent": t("Out of the cash box, such as for a crate of beer"),
        "bank income": t("Into the bank account, such as a grant"),
        "bank spending": t("Out of the bank account, such as for rent"),
        "cash to bank": t("From the cash box to the bank"),
        "-cash to bank": t("From the bank to the cash box"),
        "opening cash": t("What the cash box held before these books"),
        "opening bank": t("What the bank account held before these books"),
      };
  return Object.entries(kinds).map(([value, label]) => (
    <label key={value} className="choice">
      <input type="radio" name="booking" value={value} required /> {label}
    </label>
  ));
}

/** What was typed for each order, so that "No, go back" finds it again. It has names, so it stays in memory. */
const drafts = new Map<string, Typed>();

function Zones(): ReactNode {
  return (
    <label>
      {t("The club's days are those of")}
      <select name="text" defaultValue={deviceZone()}>
        {[...new Set([deviceZone(), "UTC", ...("supportedValuesOf" in Intl ? Intl.supportedValuesOf("timeZone") : [])])].map((name) => <option key={name}>{name}</option>)}
      </select>
    </label>
  );
}

function Successor({ code, opened: { network, others } }: { code?: string; opened: Opened }): ReactNode {
  return (
    <>
      <p>{t("Your successor opens the desk on another device, taps “I am to be the new treasurer”, and gets a code for you.")}</p>
      {!code && <Link press={() => openNewDesk(network)}>{t("My successor will use this browser")}</Link>}
      {!code && others.some(({ slot }) => isDeskSlot(slot)) && <p className="soft small">{t("If your successor has made a key here already, Settings leads to that desk.")}</p>}
      <CodeField label={t("Your successor's code")} code={code} />
    </>
  );
}

function Fields({ form: { kind, member, code, text, draft = "" }, desk, opened }: { form: FormScreen; desk: Desk; opened: Opened }): ReactNode {
  const { unit } = useUnit();
  const typed = drafts.get(draft);
  const known = kind === "price" ? desk.signs.find(({ note }) => note === text)?.price : kind === "book" ? memberOf(desk, member)?.owes : "";
  const [amount, setAmount] = useState(typed?.("amount") ?? localAmount(known ?? ""));
  const money = (label: string): ReactNode => <AmountField label={label} text={amount} change={setAmount} />;
  const line = (label: string, usual = ""): ReactNode => <Field label={label} name="text" defaultValue={usual} required />;
  const card = <CodeField label={t("The card's public code")} code={typed?.("code") ?? code} />;
  const hint = !code && <p className="soft small">{t("On a phone, you can also scan the public code with the camera app.")}</p>;
  switch (kind) {
    case "add":
      return <>{line(t("Name"))}{card}{hint}</>;
    case "replace":
      return <>{card}{hint}</>;
    case "rename":
      return line(t("Name"), memberOf(desk, member)?.name);
    case "topUp":
      return money(t("Cash that you get"));
    case "cashOut":
      return <>{money(t("Cash to pay out"))}<p className="soft small">{t("The card has {amount} {unit}.", { amount: localAmount(memberOf(desk, member)?.balance ?? ""), unit })}</p></>;
    case "expense":
      return <>{money(t("Amount in {unit}", { unit }))}{line(t("What for"))}</>;
    case "book":
      return <><BookingKinds isOfMember={Boolean(member)} />{money(t("Amount in {unit}", { unit }))}<Field label={t("What for")} name="text" required={!member} /><DayField /></>;
    case "charge":
      return <Rates desk={desk} />;
    case "bar":
      return <><p>{t("The bar needs a blank card of its own, which gets the takings.")}</p>{line(t("The bar's name"), (desk.bar?.name ?? "") || t("The bar"))}{card}</>;
    case "price":
      return <>{text ? <input type="hidden" name="text" value={text} /> : line(t("Drink"))}{money(text ? t("Price of {drink} in {unit}", { drink: text, unit }) : t("Price in {unit}", { unit }))}</>;
    case "zone":
      return <Zones />;
    case "handOver":
      return <Successor code={typed?.("code") ?? code} opened={opened} />;
  }
}

export function DeskForm({ form, desk, opened }: DeskProps & { form: FormScreen; opened: Opened }): ReactNode {
  const { kind, member = "" } = form;
  const next = async (typed: Typed): Promise<void> => {
    const [amount, key] = [await amountIn(typed), newKey()];
    if (!amount && (kind === "price" || kind === "cashOut")) throw refusal(t("the amount is missing"), t("write it as 2.50 or 2,50"));
    const balance = memberOf(desk, member)?.balance ?? "";
    if (kind === "cashOut" && Number(amount) > Number(balance)) throw refusal(t("the card has only {amount}", { amount: localAmount(balance) }), t("check the amount"));
    if (kind === "cashOut") return ask("cashOut", { member, amount, key }).then(() => go({ name: "cashOut", member, amount, key }));
    const who = kind === "charge" ? ratesIn(typed, desk) : { members: [member].filter(Boolean) };
    // A successor's code may come as a link, or within the terminal's command.
    const code = kind === "handOver" ? (/[0-9a-f]{72}$/i.exec(typed("code").replace(/\s/g, ""))?.[0] ?? "?") : publicCode(typed("code"));
    const sealedText = await ask("sealText", { text: typed("text").trim() });
    const booking = { booking: typed("booking").replace(/^-/, ""), isReversal: typed("booking").startsWith("-"), day: dayIn(typed) };
    const order: DeskOrder = { kind, key, ...who, ...booking, amount, code, sealedText };
    const { isDone } = await ask("deskStep", order);
    if (isDone && kind === "replace") throw refusal(t("the member has this card already"), t("take a blank card"));
    drafts.set(key, typed);
    replace({ ...form, draft: key });
    go({ name: "order", order });
  };
  const fields = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const typed = drafts.get(form.draft ?? "");
    for (const input of typed ? (fields.current?.querySelectorAll<HTMLInputElement>("input, select") ?? []) : []) {
      if (input.type === "radio" || input.type === "checkbox") input.checked = typed?.(input.name) === input.value;
      else input.value = typed?.(input.name) ?? "";
    }
  }, [form.draft]);
  return (
    <Page title={titleOf(form, memberOf(desk, member)?.name ?? "")}>
      <Form action={t("Continue")} submit={next}>
        <div ref={fields} className="stack">
          <Fields form={form} desk={desk} opened={opened} />
        </div>
      </Form>
    </Page>
  );
}
