// SPDX-License-Identifier: Apache-2.0
// The wallet on a phone (docs/phone.md).
import type { Words } from "#messages/wallet";
import "../style.css";
import "./wallet.css";
import "./club.css";
import { useEffect, useLayoutEffect, useRef, useState, type ReactNode } from "react";
import { t } from "../language/language";
import { LanguageMenu } from "../language/menu";
import { openRoot } from "../root";
import { OwnUnit } from "../unit";
import { DeskStart, OpenDesk, screenAtDesk } from "./desk/desk";
import { choice, home, replace, restart, screenOf, useScreen, type Screen } from "./navigation";
import { Alert, errorText, failureText, Page } from "./parts";
import { isDeskSlot, type Opened, type Standing } from "./requests";
import { keepDesk, renew } from "./renewal";
import { AnotherCard, CardPin } from "./screens/card";
import { PrintCards } from "./screens/print_cards";
import { consider, consideredLink, Handover } from "./screens/handover";
import { Home } from "./screens/home";
import { Confirm, Pay } from "./screens/pay";
import { Receive, Request, Requests } from "./screens/receive";
import { Scan, Voucher } from "./screens/scan";
import { Invite, Limit, Remove, Settings } from "./screens/settings";
import { Create, Restore, Welcome } from "./screens/start";
import { TillPage } from "./screens/till";
import { ShowWords, WriteWords } from "./screens/words";
import { ask, touchDeskWithPage, useStanding, wakeWithPage } from "./wallet";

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

function OpenScreen({ screen, standing, opened }: { screen: Screen; standing: Standing & { kind: "open" }; opened: Opened }): ReactNode {
  const [{ view, isCard }, { server }] = [standing, opened];
  if (view.handover) return <Handover terms={view.handover} view={view} />;
  if (screen.name === "settings") return <Settings view={view} opened={opened} isCard={isCard} />;
  if (screen.name === "words") return <ShowWords isCard={isCard} />;
  if (screen.name === "invite") return <Invite server={server} name={view.name} />;
  if (isDeskSlot(opened.slot)) return <OpenDesk screen={screen} view={view} opened={opened} isUnlocked={standing.isDeskOpen} />;
  switch (screen.name) {
    case "pay":
      return <Pay key={screen.payee?.address} payee={screen.payee} view={view} />;
    case "confirm":
      return <Confirm key={screen.order.key} order={screen.order} view={view} limit={standing.limit} />;
    case "receive":
      return <Receive view={view} ownName={standing.ownName} />;
    case "requests":
      return <Requests view={view} />;
    case "request":
      return <Request address={screen.address} server={server} view={view} />;
    case "till":
      return <TillPage view={view} />;
    case "limit":
      return <Limit limit={standing.limit} />;
    case "scan":
      return <Scan />;
    case "voucher":
      return <Voucher key={screen.link} link={screen.link} view={view} />;
    case "card":
      return <AnotherCard key={screen.link} link={screen.link} view={view} isCard={isCard} isChosen={opened.isChosen} />;
    default:
      return <Home view={view} opened={opened} isCard={isCard} storageFailure={standing.storageFailure} />;
  }
}

/** Once there is a wallet, the link leads to its screen and leaves the address, so that the same link can be opened again. */
function useUpLink(opened: Opened, isReady: boolean): void {
  const isUsed = useRef(false);
  // A later effect would undo a tap on the screen that is shown until then.
  useLayoutEffect(() => {
    if (!isReady || isUsed.current) return;
    isUsed.current = true;
    const { address, amount, note, kind, claimedName, epoch, isVoucher, network, cardId, slot, others } = opened;
    const invitation = link.includes("epoch=") ? link : consideredLink();
    if (invitation) void consider(invitation);
    // A reload must find the same wallet, also if the owner has chosen another one in another tab.
    const plain = `#network=${network}${slot === "own" && others.length === 0 ? "" : `&wallet=${slot}`}`;
    if (location.hash === plain) return;
    if (isDeskSlot(slot)) keepDesk();
    if (isDeskSlot(slot)) replace(screenAtDesk(opened, link), plain);
    else if (isVoucher) replace({ name: "voucher", link }, plain);
    else if (cardId && cardId !== slot) replace({ name: "card", link }, plain);
    else replace(address ? screenOf({ address, amount, note, kind, claimedName, epoch }) : home, plain);
  }, [opened, isReady]);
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
  if (screen.name === "cards") return <PrintCards club={standing.kind === "open" ? standing.view.name : opened.name} />;
  if (standing.kind === "none") {
    if (screen.name === "create") return <Create made={setNewWords} isDesk={isDeskSlot(opened.slot)} />;
    if (opened.needsPin) return <CardPin link={link} title={opened.name} />;
    // A link that has left the address was used, so another tab has removed its wallet.
    if (opened.cardId && location.hash.includes("card=")) return <AnotherCard link={link} view={null} hasDesk={opened.others.length > 0} />;
    return isDeskSlot(opened.slot) ? <DeskStart opened={opened} isSuccessor={opened.others.some(({ slot }) => isDeskSlot(slot))} /> : <Welcome opened={opened} link={link} />;
  }
  if (screen.name === "remove") return <Remove isCard={standing.isCard} />;
  if (!isReady) return <WriteWords words={newWords} opened={setNewWords} />;
  return <OpenScreen screen={screen} standing={standing} opened={opened} />;
}

function Start(): ReactNode {
  const standing = useStanding();
  const [opened, setOpened] = useState<Opened | string | null>(null);
  useEffect(() => {
    if (history.state === null) replace(home);
    const opening = ask("open", { link, choice }).then(
      (answer) => (setOpened(answer), wakeWithPage(), isDeskSlot(answer.slot) && touchDeskWithPage()),
      (error: unknown) => setOpened(errorText(error)),
    );
    // A page that has lost its worker's file never opens, and needs the renewal most.
    Promise.race([opening, new Promise((resolve) => setTimeout(resolve, 10_000))]).then(() => renew()).catch(() => undefined);
  }, []);
  // A page that cannot read the club's books pays nothing until it has looked for a newer one.
  const isOutdated = standing?.kind === "open" && standing.view.club?.isOutdated === true;
  const [hasLooked, setLooked] = useState(false);
  useEffect(() => {
    if (isOutdated) void Promise.race([renew(true), new Promise((resolve) => setTimeout(resolve, 60_000))]).catch(() => undefined).then(() => setLooked(true));
  }, [isOutdated]);
  if (standing?.kind === "stopped") return <Stopped text={failureText(standing.failure)} />;
  if (typeof opened === "string") return <Stopped text={opened} hasLink={location.hash !== ""} />;
  if (opened && standing && (!isOutdated || hasLooked)) {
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
