// SPDX-License-Identifier: Apache-2.0
// The desk of a wallet that is not, or no longer, the treasurer's.
import type { ReactNode } from "react";
import { localAmount, t } from "../../language/language";
import { QrCode } from "../../qr_code";
import { go, openLink } from "../navigation";
import { Alert, Code, Copyable, Link, Page } from "../parts";
import { isDeskSlot, type Opened } from "../requests";
import { OtherWallets } from "../screens/card";
import { Problems, State } from "../screens/state";
import { Identity } from "./order";
import { Order, type DeskProps } from "./parts";

/** The link opens the desk that is in office, with this code in its form. */
function SuccessorCode({ desk: { code }, view, opened: { server, network, others } }: DeskProps & { opened: Opened }): ReactNode {
  const fragment = `#network=${network}&wallet=desk&successor=${code}`;
  const other = others.find(({ slot }) => isDeskSlot(slot));
  return (
    <>
      <p>{t("Give the treasurer this code. It is no secret. After the handover, your desk opens here. Give the club your twelve words in a sealed envelope.")}</p>
      <section className="card code">
        <QrCode text={`${server}/${fragment}`} name={t("the code below")} />
      </section>
      <Copyable label={t("Your code")} action={t("Copy the code")} text={code} />
      <Identity address={view.club?.address ?? ""} />
      {other && (
        <button type="button" className="primary" onClick={() => openLink(fragment.replace("=desk", `=${other.slot}`))}>
          {t("Take it to the treasurer's desk in this browser")}
        </button>
      )}
    </>
  );
}

export function OutOfOffice({ desk, view, opened }: DeskProps & { opened: Opened }): ReactNode {
  const { role } = desk;
  return (
    <Page title={view.name} corner={<State view={view} />}>
      <Problems view={view} />
      {role === "unregistered" && (
        <Alert>
          {t("This club has members that only its terminal knows. Run this command there once, and the desk opens:")} <Code text="bezant wallet register" />
        </Alert>
      )}
      {role === "unfit" && <Alert>{t("This is the seed phrase of a member or of the bar, and not the treasurer's.")}</Alert>}
      {role === "successor" && <h2>{t("You are not the treasurer yet")}</h2>}
      {role === "successor" && <SuccessorCode desk={desk} view={view} opened={opened} />}
      {role === "former" && (
        <>
          <h2>{t("You have handed over")}</h2>
          <p>{t("Keep your seed phrase. Old links may still pay this wallet, and you then pass that money on here.")}</p>
          {view.balance.own !== "0.00" && <Order order={{ kind: "handOver" }} look="primary">{t("Pass {amount} on to the treasurer", { amount: localAmount(view.balance.own) })}</Order>}
          <OtherWallets opened={opened} />
          <details>
            <summary>{t("I am to be the treasurer again")}</summary>
            <div className="stack"><SuccessorCode desk={desk} view={view} opened={opened} /></div>
          </details>
        </>
      )}
      <footer>
        {(role === "successor" || role === "unfit") && <Link press={() => go({ name: "remove" })}>{t("I have typed the wrong words")}</Link>}
        {role === "former" && <Link press={() => go({ name: "report" })}>{t("Report")}</Link>}
        <Link press={() => go({ name: "settings" })}>{t("Settings")}</Link>
      </footer>
    </Page>
  );
}
