// SPDX-License-Identifier: Apache-2.0
// Asking for money.
import { useEffect, useState, type ReactNode } from "react";
import { localAmount, t } from "../../language/language";
import { richPlural } from "../../language/rich";
import { QrCode } from "../../qr_code";
import { useUnit } from "../../unit";
import { AmountField, amountIn } from "../amount_field";
import { go } from "../navigation";
import { Copyable, Field, Form, Link, Money, Note, Page, Password, type Typed } from "../parts";
import { dayStartHour, entriesStep, type PaymentRequest, type View } from "../protocol";
import { ask } from "../wallet";
import { EntryCard, When } from "./entry";
import { Picture, Receipt } from "./payee";
import { Problems } from "./state";

export function Receive({ view, ownName }: { view: View; ownName: string }): ReactNode {
  const { unit } = useUnit();
  const [amount, setAmount] = useState("");
  const request = async (typed: Typed): Promise<void> => {
    if (typed("password")) await ask("unlock", { password: typed("password") });
    const { address } = await ask("receive", { amount: await amountIn(typed), ownName: typed("own").trim(), note: typed("note"), isStanding: typed("standing") !== "" });
    go({ name: "request", address });
  };
  return (
    <Page title={t("Receive")}>
      <Form action={t("Show the code")} submit={request}>
        <AmountField label={t("Amount in {unit} (optional)", { unit })} text={amount} change={setAmount} />
        <Field label={t("Note (optional)")} name="note" />
        <Field label={t("Your name (optional)")} name="own" defaultValue={ownName} />
        <p className="soft small">{t("The payer sees note and name, and both wallets keep them. They are not in the chain.")}</p>
        <label className="choice">
          <input type="checkbox" name="standing" />
          {t("A standing code, for many payments")}
        </label>
        {view.needsKeys && <Password />}
      </Form>
      {view.requests.length > 0 && <Link press={() => go({ name: "requests" })}>{t("Your requests")}</Link>}
    </Page>
  );
}

function stateText({ kind, state, received, waiting }: PaymentRequest): string {
  const states = { open: t("open"), paid_in_part: t("paid in part"), paid: t("paid"), paid_more_than_once: t("paid more than once") };
  const parts = [
    kind === "standing" ? t("standing") : states[state],
    received && t("{amount} received", { amount: localAmount(received) }),
    waiting && t("{amount} not safe yet", { amount: localAmount(waiting) }),
  ];
  return parts.filter(Boolean).join(" · ");
}

const isPaid = ({ kind, state }: PaymentRequest): boolean => kind === "once" && (state === "paid" || state === "paid_more_than_once");

export function Requests({ view }: { view: View }): ReactNode {
  return (
    <Page title={t("Your requests")}>
      <Problems view={view} />
      <ul className="stack">
        {view.requests.map((request) => (
          <li key={request.address}>
            <button type="button" className="card request" onClick={() => go({ name: "request", address: request.address })}>
              <strong>{request.note ? <Note text={request.note} /> : t("Request")}</strong>
              <span>
                {isPaid(request) && <strong>✓ </strong>}
                {request.amount && <Money amount={request.amount} />}
              </span>
              <span className="soft small">
                <When seconds={request.time} /> · {stateText(request)}
              </span>
            </button>
          </li>
        ))}
      </ul>
      {view.hasOlderRequests && <Link press={() => void ask("showEntries", { entries: view.entries + entriesStep })}>{t("Show older requests")}</Link>}
    </Page>
  );
}

/** The newest payment of a standing code, which flashes when it comes, and the day's total. */
function Till({ request: { payments, today }, view }: { request: PaymentRequest; view: View }): ReactNode {
  const { unit } = useUnit();
  // The history begins with all that wait, however old they are.
  const newest = view.history.filter(({ id, isUndone }) => payments.includes(id) && !isUndone).sort((one, other) => other.time - one.time).at(0);
  const [before] = useState(payments);
  const news = before.includes(newest?.id ?? "") ? undefined : newest?.id;
  useEffect(() => {
    if (news && "vibrate" in navigator && navigator.userActivation?.hasBeenActive) navigator.vibrate(200);
  }, [news]);
  return (
    <section className={`stack till ${news ? "news" : ""}`} aria-live="polite">
      {newest && <Receipt key={newest.id} entry={newest} />}
      <p>
        {richPlural("Since {hour}:00: <b>{amount} {unit}</b> in {count} payment", "Since {hour}:00: <b>{amount} {unit}</b> in {count} payments", today.count, {
          hour: dayStartHour,
          unit,
          amount: <Money amount={today.sum} />,
        })}
      </p>
    </section>
  );
}

export function Request({ address, server, view }: { address: string; server: string; view: View }): ReactNode {
  const { unit } = useUnit();
  const request = view.requests.find((each) => each.address === address);
  if (!request) return <Requests view={view} />;
  const { fragment, amount, note, payments, claimedName, kind } = request;
  const link = `${server}/${fragment}`;
  return (
    <Page title={isPaid(request) ? t("Received") : t("Scan to pay")}>
      <section className={`card code ${kind}`}>
        <p className="who">
          <Picture address={address} />
          <Note text={claimedName} />
        </p>
        {!isPaid(request) && <QrCode text={link} name={t("the link below")} />}
        {amount && (
          <p className="lead">
            <Money amount={amount} /> <span className="unit">{unit}</span>
          </p>
        )}
        {note && (
          <p>
            <Note text={note} />
          </p>
        )}
        <p role="status">
          <strong>{stateText(request)}</strong>
        </p>
      </section>
      <Problems view={view} />
      {kind === "standing" && <Till request={request} view={view} />}
      <div className="stack">
        {view.history.map((entry) => payments.includes(entry.id) && <EntryCard key={entry.id} entry={entry} view={view} />)}
      </div>
      <button type="button" onClick={() => print()}>
        {t("Print the code")}
      </button>
      <Copyable label={t("Link")} action={t("Copy the link")} text={link} />
      <Copyable label={t("Address")} action={t("Copy the address")} text={address} />
    </Page>
  );
}
