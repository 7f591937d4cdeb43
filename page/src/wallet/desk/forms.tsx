// SPDX-License-Identifier: Apache-2.0
// The desk's forms. Each leads to the screen that says what its order will do.
import { useState, type ReactNode } from "react";
import { locale, localAmount, t } from "../../language/language";
import { useUnit } from "../../unit";
import { AmountField, amountIn } from "../amount_field";
import { go, newKey, openNewDesk } from "../navigation";
import { Field, Form, Link, Note, Page, refusal, type Typed } from "../parts";
import { isDeskSlot, type Opened } from "../protocol";
import { ask } from "../wallet";
import { deviceZone } from "../worker/zones";
import { byName, CodeField, memberOf, publicCode, type DeskProps } from "./parts";
import type { Desk, DeskOrder } from "./protocol";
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
    cash: member ? t("Dues of {name} in cash", { name }) : t("Other cash"),
    charge: t("Charge dues"),
    bar: t("The bar's card"),
    price: t("Set a price"),
    handOver: t("Hand over"),
    zone: t("Time zone"),
  };
  return titles[kind];
}

function Direction({ labels }: { labels: [string, string] }): ReactNode {
  return labels.map((label, index) => (
    <label key={label} className="choice">
      <input type="radio" name="isOut" value={index === 0 ? "" : "yes"} required /> {label}
    </label>
  ));
}

function Debtors({ desk }: { desk: Desk }): ReactNode {
  return (
    <details>
      <summary>{t("Leave somebody out")}</summary>
      <div className="stack">
        {byName(desk.members.filter(({ hasLeft }) => !hasLeft)).map(({ id, name }) => (
          <label key={id} className="choice">
            <input type="checkbox" name={id} defaultChecked /> <Note text={name} />
          </label>
        ))}
      </div>
    </details>
  );
}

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

function Fields({ form: { kind, member, code, text }, desk, opened }: { form: FormScreen; desk: Desk; opened: Opened }): ReactNode {
  const { unit } = useUnit();
  const known = { price: desk.signs.find(({ note }) => note === text)?.price, charge: desk.runs.at(0)?.amount, cash: memberOf(desk, member)?.owes };
  const [amount, setAmount] = useState(localAmount((kind === "price" || kind === "charge" || kind === "cash" ? known[kind] : "") ?? ""));
  const money = (label: string): ReactNode => <AmountField label={label} text={amount} change={setAmount} />;
  const line = (label: string, usual = ""): ReactNode => <Field label={label} name="text" defaultValue={usual} required />;
  const card = <CodeField label={t("The card's public code")} code={code} />;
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
    case "cash":
      if (member) return <>{money(t("Amount in cash"))}<Direction labels={[t("The member pays it"), t("The member gets it back")]} /></>;
      return <><Direction labels={[t("Into the cash box, such as a donation"), t("Out of the cash box, such as for a crate of beer")]} />{money(t("Amount in cash"))}{line(t("What for"))}</>;
    case "charge":
      return (
        <>
          {line(t("For which period"), new Date().toLocaleDateString(locale(), { month: "long", year: "numeric" }))}
          {money(t("Amount for each member, in {unit}", { unit }))}
          <p className="soft small">{t("Anybody can read the period, so put no name there.")}</p>
          <Debtors desk={desk} />
        </>
      );
    case "bar":
      return <><p>{t("The bar needs a blank card of its own, which gets the takings.")}</p>{line(t("The bar's name"), (desk.bar?.name ?? "") || t("The bar"))}{card}</>;
    case "price":
      return <>{text ? <input type="hidden" name="text" value={text} /> : line(t("Drink"))}{money(text ? t("Price of {drink} in {unit}", { drink: text, unit }) : t("Price in {unit}", { unit }))}</>;
    case "zone":
      return <Zones />;
    case "handOver":
      return <Successor code={code} opened={opened} />;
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
    const members = kind === "charge" ? desk.members.map(({ id }) => id).filter(typed) : [member].filter(Boolean);
    // A successor's code may come as a link, or within the terminal's command.
    const code = kind === "handOver" ? (/[0-9a-f]{72}$/i.exec(typed("code").replace(/\s/g, ""))?.[0] ?? "?") : publicCode(typed("code"));
    const sealedText = await ask("sealText", { text: typed("text").trim() });
    const order: DeskOrder = { kind, key, members, amount, code, sealedText, isOut: typed("isOut") !== "" };
    await ask("deskStep", order);
    go({ name: "order", order });
  };
  return (
    <Page title={titleOf(form, memberOf(desk, member)?.name ?? "")}>
      <Form action={t("Continue")} submit={next}>
        <Fields form={form} desk={desk} opened={opened} />
      </Form>
    </Page>
  );
}
