// SPDX-License-Identifier: Apache-2.0
// Servers, the invitation, the limit, the statement, and removing the wallet.
import { useEffect, useState, type ReactNode } from "react";
import type { View } from "#messages/wallet";
import { localAmount, t } from "../../language/language";
import { LanguageMenu } from "../../language/menu";
import { rich } from "../../language/rich";
import { QrCode } from "../../qr_code";
import { useUnit } from "../../unit";
import { AmountField, amountIn } from "../amount_field";
import { go, home, openLink, replace } from "../navigation";
import { Alert, Code, Copyable, errorText, Field, Form, Page, Password, saveFile, Trust, verbatim, type Typed } from "../parts";
import { isDeskSlot, type Opened } from "../requests";
import { ask } from "../wallet";
import { Choose, OtherWallets, PocketMoney } from "./card";
import { consider } from "./handover";
import { Problems } from "./state";

function Servers({ view }: { view: View }): ReactNode {
  // A page with TLS can reach no server without it.
  const offered = view.offeredServers.filter((url) => location.protocol !== "https:" || url.startsWith("https:"));
  return (
    <>
      <h2>{t("Servers")}</h2>
      <p className="soft small">{t("Each server learns your addresses. It cannot invent a confirmed payment by itself, but it can leave one out; a second server shows that.")}</p>
      <Problems view={view} ofAllServers />
      <ul className="stack">
        {view.servers.map(({ url, isSynced }) => (
          <li key={url} className="card server">
            <p>
              <Code text={url} />
              <span className="soft small">{isSynced ? t("✓ has this wallet's chain") : t("has not shown this wallet's chain")}</span>
            </p>
            <Form action={t("Remove")} look="secondary" submit={() => ask("removeServer", { url })} />
          </li>
        ))}
        {offered.map((url) => (
          <li key={url} className="card server">
            <p>
              <Code text={url} />
              <span className="soft small">{t("is not used yet; use it only if you know who runs it")}</span>
            </p>
            <Form action={t("Use it")} look="secondary" submit={() => ask("addServer", { link: url })} />
          </li>
        ))}
      </ul>
      <Form key={view.servers.length} action={t("Add the server")} look="secondary" submit={(typed) => ask("addServer", { link: typed("link") }).then(() => consider(typed("link")))}>
        <Field label={t("Invitation or URL of another server")} name="link" inputMode="url" required {...verbatim} />
      </Form>
      {location.protocol !== "https:" && <p className="soft small">{t("While this page's own server is off, open the wallet by a link or a code, and do not reload it.")}</p>}
    </>
  );
}

const saveStatement = async (): Promise<void> => saveFile("statement.csv", await ask("statement", {}), "text/csv");

export function Limit({ limit }: { limit: string }): ReactNode {
  const { unit } = useUnit();
  const [amount, setAmount] = useState(localAmount(limit));
  const choose = async (typed: Typed): Promise<void> => {
    await ask("setLimit", { limit: await amountIn(typed), password: typed("password") });
    replace(home);
  };
  return (
    <Page title={t("Pay with one tap")}>
      <p>{limit ? t("The wallet pays up to {limit} {unit} in 24 hours without your password.", { unit, limit: localAmount(limit) }) : t("The wallet asks for your password for each payment.")}</p>
      <p className="warning">
        {rich(
          "With a limit, this browser keeps your keys <b>without encryption</b>. A person with the unlocked phone can pay up to the limit. A person who sets its clock, reads the browser's data, or changes this page can take <b>all the money of your seed phrase</b>.",
        )}{" "}
        {!isSecureContext && t("Without TLS, others on this network can change the page.")}
      </p>
      <Form action={t("Set the limit")} submit={choose}>
        <AmountField label={t("Limit for 24 hours, in {unit}", { unit })} text={amount} change={setAmount} />
        <Password />
      </Form>
      {limit && <Form action={t("Always ask for the password")} look="secondary" submit={choose} />}
    </Page>
  );
}

export function Settings({ view, opened, isCard }: { view: View; opened: Opened; isCard: boolean }): ReactNode {
  const isPlain = !isCard && !isDeskSlot(opened.slot);
  return (
    <Page title={t("Settings")}>
      <LanguageMenu />
      <Choose opened={opened} />
      {!isDeskSlot(opened.slot) && (
        <button type="button" onClick={() => go({ name: "invite" })}>
          {t("Invite a friend")}
        </button>
      )}
      {view.club && (
        <button type="button" onClick={() => go({ name: "cards" })}>
          {t("Print blank cards")}
        </button>
      )}
      <button type="button" onClick={() => go({ name: "words" })}>
        {t("Show my seed phrase")}
      </button>
      {isPlain && (
        <button type="button" onClick={() => go({ name: "limit" })}>
          {t("Pay with one tap")}
        </button>
      )}
      <Form action={t("Save the statement")} look="secondary" submit={saveStatement} />
      <OtherWallets opened={opened} />
      <Servers view={view} />
      <h2>{t("This browser")}</h2>
      {!isDeskSlot(opened.slot) && <Trust />}
      {isCard && <PocketMoney />}
      <p className="soft small">
        {isCard
          ? t("The browser may delete the wallet, for example after a week without a visit. Then scan your card again.")
          : t("The browser may delete the wallet, for example after a week without a visit. Only your seed phrase brings the money back.")}
      </p>
      {isPlain && location.protocol === "https:" && <p className="soft small">{t("To keep it longer, add this page to the home screen. On an iPhone, then restore the wallet there from your seed phrase.")}</p>}
      <button type="button" className="danger" onClick={() => go({ name: "remove" })}>
        {t("Remove this wallet")}
      </button>
    </Page>
  );
}

export function Invite({ server, name }: { server: string; name: string }): ReactNode {
  const [link, setLink] = useState("");
  const [error, setError] = useState("");
  useEffect(() => void ask("invite", { server }).then(setLink, (refused: unknown) => setError(errorText(refused))), [server]);
  return (
    <Page title={t("Invite a friend")}>
      <p>{t("Anyone who scans this can make a wallet in {network}.", { network: name })}</p>
      {error && <Alert>{error}</Alert>}
      {link && (
        <>
          <section className="card code">
            <QrCode text={link} name={t("the invitation below")} />
          </section>
          <Copyable label={t("Invitation")} action={t("Copy the invitation")} text={link} />
        </>
      )}
    </Page>
  );
}

/** With `why`, removing is all that the owner can do. */
export function Remove({ why, isCard = false }: { why?: string; isCard?: boolean }): ReactNode {
  return (
    <Page title={t("Remove this wallet")} corner={why ? null : undefined}>
      {why && <Alert>{why}</Alert>}
      <p>
        {isCard
          ? t("This deletes the card's secret from this browser. Without the printed card, its money is then lost for ever.")
          : t("This deletes the keys and the notes from this browser. Without your seed phrase, the money is then lost for ever.")}
      </p>
      {isCard && <p>{t("If your card has no PIN, the browser's history may still open it. Then ask the treasurer for a new card.")}</p>}
      <Form action={t("Remove it")} look="danger" submit={() => ask("remove", {}).then(() => (location.hash.includes("wallet=") ? openLink(location.hash.replace(/(&wallet=desk)-.*|&wallet=.*/, "$1")) : replace(home)))}>
        <label className="choice">
          <input type="checkbox" required /> {isCard ? t("I have the printed card, or I give up this money") : t("I have my seed phrase, or I give up this money")}
        </label>
      </Form>
      {why && <LanguageMenu />}
    </Page>
  );
}
