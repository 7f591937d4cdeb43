// SPDX-License-Identifier: Apache-2.0
// Asking for money.
import type { ReactNode } from "react";
import { QrCode } from "../../qr_code";
import { go } from "../navigation";
import { Copyable, Field, Form, Link, Money, Note, Page, Password, type Typed } from "../parts";
import type { PaymentRequest, View } from "../protocol";
import { ask } from "../wallet";
import { EntryCard, timeText } from "./entry";
import { Problems } from "./state";

export function Receive({ view }: { view: View }): ReactNode {
  const request = async (typed: Typed): Promise<void> => {
    if (typed("password")) await ask("unlock", { password: typed("password") });
    const { address } = await ask("receive", { amount: typed("amount"), note: typed("note"), isStanding: typed("standing") !== "" });
    go({ name: "request", address });
  };
  return (
    <Page title="Receive">
      <Form action="Show the code" submit={request}>
        <Field label="Amount in BZT (optional)" name="amount" inputMode="decimal" />
        <Field label="Note (optional)" name="note" />
        <p className="soft small">The payer sees the note, and both wallets keep it. It is not in the chain.</p>
        <label className="choice">
          <input type="checkbox" name="standing" />A standing code, for many payments
        </label>
        {view.needsKeys && <Password />}
      </Form>
      {view.requests.length > 0 && <Link press={() => go({ name: "requests" })}>Your requests</Link>}
    </Page>
  );
}

function stateText({ kind, state, received, waiting }: PaymentRequest): string {
  const parts = [kind === "standing" ? "standing" : state.replaceAll("_", " "), received && `${received} received`, waiting && `${waiting} not safe yet`];
  return parts.filter(Boolean).join(" · ");
}

const isPaid = ({ kind, state }: PaymentRequest): boolean => kind === "once" && (state === "paid" || state === "paid_more_than_once");

export function Requests({ view }: { view: View }): ReactNode {
  return (
    <Page title="Your requests">
      <Problems view={view} />
      <ul className="stack">
        {view.requests.map((request) => (
          <li key={request.address}>
            <button type="button" className="card request" onClick={() => go({ name: "request", address: request.address })}>
              <strong>{request.note ? <Note text={request.note} /> : "Request"}</strong>
              <span>
                {isPaid(request) && <strong>✓ </strong>}
                {request.amount && <Money amount={request.amount} />}
              </span>
              <span className="soft small">
                {timeText(request.time)} · {stateText(request)}
              </span>
            </button>
          </li>
        ))}
      </ul>
    </Page>
  );
}

export function Request({ address, server, view }: { address: string; server: string; view: View }): ReactNode {
  const request = view.requests.find((each) => each.address === address);
  if (!request) return <Receive view={view} />;
  const { fragment, amount, note, payments } = request;
  const link = `${server}/${fragment}`;
  return (
    <Page title={isPaid(request) ? "Received" : "Scan to pay"}>
      <Problems view={view} />
      <section className="card code">
        {!isPaid(request) && <QrCode text={link} name="the link below" />}
        {amount && (
          <p className="lead">
            <Money amount={amount} /> <span className="unit">BZT</span>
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
      <div className="stack">
        {view.history.map((entry) => payments.includes(entry.id) && <EntryCard key={entry.id} entry={entry} view={view} />)}
      </div>
      <Copyable label="Link" text={link} />
      <Copyable label="Address" text={address} />
    </Page>
  );
}
