// SPDX-License-Identifier: Apache-2.0
// Asking for money.
import { useState, type ReactNode } from "react";
import type { PaymentRequest, View } from "#messages/wallet";
import { localAmount, t } from "../../language/language";
import { QrCode } from "../../qr_code";
import { useUnit } from "../../unit";
import { AmountField, amountIn } from "../amount_field";
import { go } from "../navigation";
import { Copyable, Field, Form, Link, Money, Note, Page, Password, type Typed } from "../parts";
import { entriesStep } from "../requests";
import { ask } from "../wallet";
import { EntryCard, When } from "./entry";
import { Picture } from "./payee";
import { Problems } from "./state";
import { Till } from "./till";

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
        <p className="soft small">{t("The payer sees note and name. Both wallets keep them, and so may the history of the payer's browser. They are not in the chain.")}</p>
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
  const states = { open: t("open"), paid_in_part: t("paid in part"), paid: t("paid"), paid_more_than_once: t("paid more than once"), withdrawn: t("withdrawn") };
  const parts = [
    kind === "standing" ? t("standing") : states[state],
    received && t("{amount} received", { amount: localAmount(received) }),
    waiting && t("{amount} not final yet", { amount: localAmount(waiting) }),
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

export function Request({ address, server, view }: { address: string; server: string; view: View }): ReactNode {
  const { unit } = useUnit();
  const request = view.requests.find((each) => each.address === address);
  if (!request) return <Requests view={view} />;
  const { fragment, amount, note, payments, claimedName, kind } = request;
  const link = `${server}/${fragment}`;
  const isOpen = !isPaid(request) && request.state !== "withdrawn";
  const closedTitle = isPaid(request) ? t("Received") : t("Request");
  return (
    <Page title={isOpen ? t("Scan to pay") : closedTitle}>
      <section className={`card code ${kind}`}>
        <p className="who">
          <Picture address={address} />
          <Note text={claimedName} />
        </p>
        {isOpen && <QrCode text={link} name={t("the link below")} />}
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
      {kind === "standing" ? (
        <Till view={view} />
      ) : (
        <div className="stack">{view.history.map((entry) => payments.includes(entry.id) && <EntryCard key={entry.id} entry={entry} view={view} />)}</div>
      )}
      <button type="button" onClick={() => print()}>
        {t("Print the code")}
      </button>
      <Copyable label={t("Link")} action={t("Copy the link")} text={link} />
      <Copyable label={t("Address")} action={t("Copy the address")} text={address} />
      {kind === "once" && isOpen && <Form action={t("Withdraw the request")} look="secondary" submit={() => ask("withdraw", { address })} />}
    </Page>
  );
}
