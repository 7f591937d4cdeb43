// SPDX-License-Identifier: Apache-2.0
// The screens of a browser that has no wallet yet.
import { useEffect, useState, type ReactNode } from "react";
import type { Words } from "#messages/wallet";
import { t } from "../../language/language";
import { LanguageMenu } from "../../language/menu";
import { rich } from "../../language/rich";
import { useUnit } from "../../unit";
import { go, leave, openLink } from "../navigation";
import { Code, Copyable, Field, Form, Link, Money, Page, Quoted, refusal, Trust, verbatim, type Typed } from "../parts";
import type { Opened } from "../requests";
import { ask, askToKeepStorage } from "../wallet";
import { Elsewhere } from "./elsewhere";
import { Camera, hasScanner, screenOfSecret, voucherText } from "./scan";

/** Gives the URL at which this server had its page before; empty if it has not moved. */
function useFormerUrl(): string {
  const [url, setUrl] = useState("");
  useEffect(() => void fetch("former").then(async (reply) => reply.ok && setUrl(await reply.text())).catch(() => undefined), []);
  return url;
}

function useIsVoucherUsed(isVoucher: boolean): boolean {
  const [isUsed, setIsUsed] = useState(false);
  useEffect(() => void (isVoucher && ask("isVoucherUsed", {}).then(setIsUsed, () => undefined)), [isVoucher]);
  return isUsed;
}

function requestText({ amount, note }: Opened, unit: string): ReactNode {
  const nodes = { unit, amount: <Money amount={amount} />, note: <Quoted text={note} /> };
  if (!amount) return note ? rich("This link asks you to pay somebody for {note}.", nodes) : t("This link asks you to pay somebody.");
  return note ? rich("This link asks you to pay {amount} {unit} for {note}.", nodes) : rich("This link asks you to pay {amount} {unit}.", nodes);
}

function readCard(text: string): Promise<() => void> {
  if (screenOfSecret(text)?.name === "card") return Promise.resolve(() => openLink(text.slice(text.indexOf("#"))));
  return Promise.reject(refusal(t("this is not the secret code of a card"), t("unfold the card")));
}

export function Welcome({ opened, link }: { opened: Opened; link: string }): ReactNode {
  const { unit, isOwnUnit } = useUnit();
  const { name, address, isVoucher, server, standIn } = opened;
  const former = useFormerUrl();
  const isUsed = useIsVoucherUsed(isVoucher);
  const [isScanning, setScanning] = useState(false);
  const expectsCard = isOwnUnit && !isVoucher;
  return (
    <Page title={name || "Bezant"} corner={<LanguageMenu />}>
      {expectsCard && (
        <section className="card stack">
          <h2 className="lead">{t("Scan your card")}</h2>
          <p>{t("Unfold it, and scan its secret code with this phone's camera. If you had money on it, that is still there. The treasurer has blank cards.")}</p>
          {hasScanner && (isScanning ? <Camera read={readCard} /> : <button type="button" className="primary" onClick={() => setScanning(true)}>{t("Scan")}</button>)}
        </section>
      )}
      <h2 className={expectsCard ? "" : "lead"}>{t("A wallet on this phone")}</h2>
      <p>{t("Pay and be paid in this network's own money. Your keys stay on this phone, and it checks by itself that each payment is in the chain.")}</p>
      {isUsed && (
        <section className="warning stack" role="alert">
          <p>{rich("<b>This voucher was used or taken back.</b> If you have used it, your money is safe in the wallet that you made then. A new wallet does not have it.", {})}</p>
          <button type="button" className="primary" onClick={() => go({ name: "restore" })}>
            {t("Get my money with my seed phrase")}
          </button>
          <p className="soft small">{t("Without your seed phrase, tell the club's treasurer.")}</p>
        </section>
      )}
      {isVoucher && !isUsed && (
        <p className="card">
          {voucherText(opened, unit)} {t("It goes into the wallet that you open here. Keep it until the money is in your balance.")}
        </p>
      )}
      {former && (
        <section className="warning stack">
          <p>
            {rich("<b>This club has moved here</b> from {server}. If you had a wallet there, its money is safe, but a new wallet does not have it.", {
              server: <Code text={former} />,
            })}
          </p>
          <button type="button" className="primary" onClick={() => go({ name: "restore" })}>
            {t("Get my money with my seed phrase")}
          </button>
          <p className="soft small">{t("Without your seed phrase, keep this browser's data, and ask the club to bring the old address back for a day.")}</p>
        </section>
      )}
      {address && opened.kind !== "card" && (
        <section className="card">
          <p>
            {requestText(opened, unit)} {t("You need a wallet first, and will see the payment again before it is made.")}
          </p>
          <details>
            <summary>{t("My wallet is elsewhere")}</summary>
            <p className="soft small">{t("Each browser and each server has its own. Copy the link, and paste it into Pay there.")}</p>
            <Copyable label={t("Link")} action={t("Copy the link")} text={link} />
          </details>
        </section>
      )}
      {(address || isVoucher) && <Elsewhere opened={opened} link={link} />}
      {standIn && (
        <p className="card">
          {rich("{server} does not answer, so a wallet made now also uses {other}, which learns its addresses.", { server: <Code text={server} />, other: <Code text={standIn} /> })}
        </p>
      )}
      <button type="button" className={former || isUsed || expectsCard ? "" : "primary"} onClick={() => go({ name: "create" })}>
        {t("Create a wallet")}
      </button>
      <button type="button" onClick={() => go({ name: "restore" })}>
        {t("Restore from seed phrase")}
      </button>
      {!address && !isVoucher && <Elsewhere opened={opened} link={link} />}
      {expectsCard && (
        <footer>
          <Link press={() => go({ name: "cards" })}>{t("Print blank cards")}</Link>
          <Link press={() => openLink(`#network=${opened.network}&wallet=desk`)}>{t("Treasurer's desk")}</Link>
        </footer>
      )}
      <Trust />
    </Page>
  );
}

export function NewPassword(): ReactNode {
  return (
    <>
      <Field label={t("New password")} name="password" type="password" autoComplete="new-password" required />
      <Field label={t("The password again")} name="again" type="password" autoComplete="new-password" required />
    </>
  );
}

export function newPassword(typed: Typed): string {
  if (typed("password") !== typed("again")) throw refusal(t("the two passwords differ"), t("type them again"));
  return typed("password");
}

export function Create({ made, isDesk }: { made: (words: Words) => void; isDesk: boolean }): ReactNode {
  const create = async (typed: Typed): Promise<void> => {
    made(await ask("create", { password: newPassword(typed) }));
    askToKeepStorage();
    leave("create");
  };
  return (
    <Page title={t("Choose a password")}>
      <p>{isDesk ? t("It encrypts the club's key in this browser. You type it to unlock the desk.") : t("It encrypts your keys on this phone. You type it for each payment, unless you set a limit in Settings.")}</p>
      <Form action={t("Create the wallet")} submit={create}>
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
    <Page title={t("Restore")}>
      <p>{hasWallet ? t("This wallet's seed phrase lets you choose a new password. Its notes stay.") : t("The seed phrase brings back your money and its history, but not your notes and requests.")}</p>
      <Form action={t("Restore the wallet")} submit={restore}>
        <label>
          {t("Your seed phrase, word by word")}
          <textarea name="words" lang="en" rows={4} required {...verbatim} />
        </label>
        <details>
          <summary>{t("My seed phrase has a passphrase or a number")}</summary>
          <Field label={t("Passphrase, as in the terminal")} name="passphrase" {...verbatim} />
          {!hasWallet && <Field label={t("Gap limit, if the terminal told you to write one down")} name="gap" type="number" min={1} max={10_000} />}
        </details>
        <NewPassword />
      </Form>
      {hasWallet ? <Link press={() => go({ name: "remove" })}>{t("I have lost the seed phrase, too")}</Link> : <Trust />}
    </Page>
  );
}
