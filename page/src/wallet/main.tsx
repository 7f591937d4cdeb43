// SPDX-License-Identifier: Apache-2.0
// The wallet on a phone (docs/phone.md).
import "../style.css";
import "./wallet.css";
import { useEffect, useLayoutEffect, useRef, useState, type ReactNode } from "react";
import { t } from "../language/language";
import { LanguageMenu } from "../language/menu";
import { openRoot } from "../root";
import { OwnUnit } from "../unit";
import { home, replace, restart, screenOf, useScreen, type Screen } from "./navigation";
import { Alert, errorText, failureText, Page } from "./parts";
import type { Opened, Standing, Words } from "./protocol";
import { renew } from "./renewal";
import { consider, consideredLink, Handover } from "./screens/handover";
import { Home } from "./screens/home";
import { Confirm, Pay } from "./screens/pay";
import { Receive, Request, Requests } from "./screens/receive";
import { Scan, Voucher } from "./screens/scan";
import { Invite, Limit, Remove, Settings } from "./screens/settings";
import { Create, Restore, Welcome } from "./screens/start";
import { TillPage } from "./screens/till";
import { ShowWords, WriteWords } from "./screens/words";
import { ask, useStanding, wakeWithPage } from "./wallet";

const folder = new URL(".", location.href).href;
const link = folder + location.hash;

function Stopped({ text, hasLink = false }: { text: string; hasLink?: boolean }): ReactNode {
  return (
    <Page title={hasLink ? t("This link does not open") : t("The wallet does not open")} corner={null}>
      <Alert>{text}</Alert>
      <button type="button" className="primary" onClick={restart}>
        {t("Try again")}
      </button>
      {hasLink && (
        <a className="button" href={folder}>
          {t("Go on without the link")}
        </a>
      )}
      <LanguageMenu />
    </Page>
  );
}

function OpenScreen({ screen, standing, server }: { screen: Screen; standing: Standing & { kind: "open" }; server: string }): ReactNode {
  const { view } = standing;
  if (view.handover) return <Handover terms={view.handover} view={view} />;
  switch (screen.name) {
    case "pay":
      return <Pay key={screen.payee?.address} payee={screen.payee} view={view} />;
    case "confirm":
      return <Confirm key={JSON.stringify(screen.order)} order={screen.order} view={view} limit={standing.limit} />;
    case "receive":
      return <Receive view={view} ownName={standing.ownName} />;
    case "requests":
      return <Requests view={view} />;
    case "request":
      return <Request address={screen.address} server={server} view={view} />;
    case "till":
      return <TillPage view={view} />;
    case "settings":
      return <Settings view={view} />;
    case "limit":
      return <Limit limit={standing.limit} />;
    case "scan":
      return <Scan />;
    case "voucher":
      return <Voucher key={screen.link} link={screen.link} view={view} />;
    case "invite":
      return <Invite server={server} name={view.name} />;
    case "words":
      return <ShowWords />;
    default:
      return <Home view={view} storageFailure={standing.storageFailure} />;
  }
}

/** Once there is a wallet, the link leads to its screen and leaves the address, so that the same link can be opened again. */
function useUpLink({ address, amount, note, kind, claimedName, epoch, isVoucher, network }: Opened, isReady: boolean): void {
  const isUsed = useRef(false);
  // A later effect would undo a tap on the screen that is shown until then.
  useLayoutEffect(() => {
    if (!isReady || isUsed.current) return;
    isUsed.current = true;
    const invitation = link.includes("epoch=") ? link : consideredLink();
    if (invitation) void consider(invitation);
    const plain = `#network=${network}`;
    if (isVoucher) replace({ name: "voucher", link }, plain);
    else if (location.hash !== plain) replace(address ? screenOf({ address, amount, note, kind, claimedName, epoch }) : home, plain);
  }, [address, amount, note, kind, claimedName, epoch, isVoucher, network, isReady]);
}

function Wallet({ opened, standing }: { opened: Opened; standing: Standing }): ReactNode {
  const screen = useScreen();
  const [newWords, setNewWords] = useState<Words | null>(null);
  const isReady = standing.kind === "open" && standing.areWordsWritten;
  useUpLink(opened, isReady);
  // These words must not outlive their wallet, nor the check that they were written.
  useEffect(() => {
    if (isReady || standing.kind === "none") setNewWords(null);
  }, [isReady, standing.kind]);
  if (standing.kind === "stopped") return null;
  if (standing.kind === "damaged") return <Remove why={failureText(standing.failure)} />;
  if (screen.name === "restore") return <Restore hasWallet={standing.kind === "open"} />;
  if (standing.kind === "none") return screen.name === "create" ? <Create made={setNewWords} /> : <Welcome opened={opened} link={link} />;
  if (screen.name === "remove") return <Remove />;
  if (!isReady) return <WriteWords words={newWords} opened={setNewWords} />;
  return <OpenScreen screen={screen} standing={standing} server={opened.server} />;
}

function Start(): ReactNode {
  const standing = useStanding();
  const [opened, setOpened] = useState<Opened | string | null>(null);
  useEffect(() => {
    if (history.state === null) replace(home);
    const opening = ask("open", { link }).then(
      (answer) => (setOpened(answer), wakeWithPage()),
      (error: unknown) => setOpened(errorText(error)),
    );
    // A page that has lost its worker's file never opens, and needs the renewal most.
    Promise.race([opening, new Promise((resolve) => setTimeout(resolve, 10_000))]).then(renew).catch(() => undefined);
  }, []);
  if (standing?.kind === "stopped") return <Stopped text={failureText(standing.failure)} />;
  if (typeof opened === "string") return <Stopped text={opened} hasLink={location.hash !== ""} />;
  if (opened && standing) {
    return (
      <OwnUnit.Provider value={standing.kind === "open" ? standing.view.unit : opened.unit}>
        <Wallet opened={opened} standing={standing} />
      </OwnUnit.Provider>
    );
  }
  return (
    <Page title="Bezant" corner={null}>
      <p className="soft">{t("The wallet loads …")}</p>
    </Page>
  );
}

document.title = t("Bezant wallet");
openRoot()(<Start />);
