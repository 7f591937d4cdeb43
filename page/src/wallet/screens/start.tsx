// SPDX-License-Identifier: Apache-2.0
// The screens of a browser that has no wallet yet.
import { useEffect, useState, type ReactNode } from "react";
import { go, leave } from "../navigation";
import { Code, Copyable, Field, Form, Link, Money, Note, Page, refusal, Trust, verbatim, type Typed } from "../parts";
import type { Opened, Words } from "../protocol";
import { ask, askToKeepStorage } from "../wallet";

/** Gives the URL at which this server had its page before; empty if it has not moved. */
function useFormerUrl(): string {
  const [url, setUrl] = useState("");
  useEffect(() => void fetch("former").then(async (reply) => reply.ok && setUrl(await reply.text())).catch(() => undefined), []);
  return url;
}

export function Welcome({ opened, link }: { opened: Opened; link: string }): ReactNode {
  const { name, address, amount, note, isVoucher, claimedName } = opened;
  const former = useFormerUrl();
  return (
    <Page title={name || "Bezant"} corner={null}>
      <h2 className="lead">A wallet on this phone</h2>
      <p>Pay and be paid in this network's own money. Your keys stay on this phone, and it checks by itself that each payment is in the chain.</p>
      {isVoucher && (
        <p className="card">
          This voucher has <strong><Money amount={amount} /> BZT</strong> for <Note text={claimedName || "you"} />. It goes into the wallet that you open here. Keep it until
          the money is in your balance.
        </p>
      )}
      {former && (
        <section className="warning stack">
          <p>
            <strong>This club has moved here</strong> from <Code text={former} />. If you had a wallet there, its money is safe, but a new wallet does not have it.
          </p>
          <button type="button" className="primary" onClick={() => go({ name: "restore" })}>
            Get my money with my words
          </button>
          <p className="soft small">Without your words, keep this browser's data, and ask the club to bring the old address back for a day.</p>
        </section>
      )}
      {address && (
        <section className="card">
          <p>
            This link asks you to pay {amount ? <><Money amount={amount} /> BZT</> : "somebody"}
            {note && <> for <Note text={`“${note}”`} /></>}. You need a wallet first, and will see the payment again before it is made.
          </p>
          <details>
            <summary>My wallet is elsewhere</summary>
            <p className="soft small">Each browser and each server has its own. Copy the link, and paste it into Pay there.</p>
            <Copyable label="Link" text={link} />
          </details>
        </section>
      )}
      <button type="button" className={former ? "" : "primary"} onClick={() => go({ name: "create" })}>
        Create a wallet
      </button>
      <button type="button" onClick={() => go({ name: "restore" })}>
        Restore from words
      </button>
      <Trust />
    </Page>
  );
}

function NewPassword(): ReactNode {
  return (
    <>
      <Field label="New password" name="password" type="password" autoComplete="new-password" required />
      <Field label="The password again" name="again" type="password" autoComplete="new-password" required />
    </>
  );
}

function newPassword(typed: Typed): string {
  if (typed("password") !== typed("again")) throw refusal("the two passwords differ", "type them again");
  return typed("password");
}

export function Create({ made }: { made: (words: Words) => void }): ReactNode {
  const create = async (typed: Typed): Promise<void> => {
    made(await ask("create", { password: newPassword(typed) }));
    askToKeepStorage();
    leave("create");
  };
  return (
    <Page title="Choose a password">
      <p>It encrypts your keys on this phone. You type it for each payment, unless you set a limit in Settings.</p>
      <Form action="Create the wallet" submit={create}>
        <NewPassword />
      </Form>
    </Page>
  );
}

export function Restore({ hasWallet }: { hasWallet: boolean }): ReactNode {
  const restore = async (typed: Typed): Promise<void> => {
    await ask("restore", { words: typed("words"), passphrase: typed("passphrase"), gapLimit: Number(typed("gap")), password: newPassword(typed) });
    askToKeepStorage();
    leave("restore");
  };
  return (
    <Page title="Restore">
      <p>{hasWallet ? "This wallet's words let you choose a new password. Its notes stay." : "The words bring back your money and its history, but not your notes and requests."}</p>
      <Form action="Restore the wallet" submit={restore}>
        <label>
          Your words, in their order
          <textarea name="words" rows={4} required {...verbatim} />
        </label>
        <details>
          <summary>My words have a passphrase or a number</summary>
          <Field label="Passphrase, as in the terminal" name="passphrase" {...verbatim} />
          {!hasWallet && <Field label="Gap limit, if the terminal told you to write one down" name="gap" type="number" min={1} max={10_000} />}
        </details>
        <NewPassword />
      </Form>
      {hasWallet ? <Link press={() => go({ name: "remove" })}>I have lost the words, too</Link> : <Trust />}
    </Page>
  );
}
