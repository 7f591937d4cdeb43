// SPDX-License-Identifier: Apache-2.0
// Asking for money.
import type { ReactNode } from "react";
import { QrCode } from "../../qr_code";
import { go } from "../navigation";
import { Copyable, Field, Form, Money, Note, Page, type Typed } from "../parts";
import type { Invoice, View } from "../protocol";
import { ask } from "../wallet";
import { EntryCard } from "./entry";
import { Problems } from "./state";

export function Receive({ server }: { server: string }): ReactNode {
  const request = async (typed: Typed): Promise<void> =>
    go({ name: "request", request: await ask("receive", { server, amount: typed("amount"), note: typed("note") }) });
  return (
    <Page title="Receive">
      <Form action="Show the code" submit={request}>
        <Field label="Amount in BZT (optional)" name="amount" inputMode="decimal" />
        <Field label="Note (optional)" name="note" />
        <p className="soft small">The payer sees the note, and both wallets keep it. It is not in the chain.</p>
      </Form>
    </Page>
  );
}

export function Request({ request: { link, address, amount, note, isShared }, view }: { request: Invoice; view: View }): ReactNode {
  const payments = view.history.filter((entry) => entry.address === address && !entry.isOutgoing);
  return (
    <Page title="Scan to pay">
      <div className="stack" aria-live="polite">
        {payments.map((entry) => (
          <EntryCard key={entry.id} entry={entry} view={view} />
        ))}
      </div>
      <Problems view={view} />
      {isShared && <p className="warning">Too many requests are unpaid, so an earlier one has this address, too. You will not see which of them was paid.</p>}
      <section className="card code">
        <QrCode text={link} name="the link below" />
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
      </section>
      <Copyable label="Link" text={link} />
      <Copyable label="Address" text={address} />
    </Page>
  );
}
