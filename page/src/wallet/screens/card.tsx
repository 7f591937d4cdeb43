// SPDX-License-Identifier: Apache-2.0
// A card's PIN; a browser that has a wallet meets another card; and the list of its wallets.
import { useEffect, useState, type ReactNode } from "react";
import type { FormerCard, OtherCard, View } from "#messages/wallet";
import { localAmount, t } from "../../language/language";
import { LanguageMenu } from "../../language/menu";
import { rich } from "../../language/rich";
import { useUnit } from "../../unit";
import { go, home, openLink, orderOf, replace } from "../navigation";
import { Alert, errorText, Field, Form, Link, Money, Page, Password, verbatim, type Typed } from "../parts";
import { isDeskSlot, isPending, type AnswerOf, type Opened } from "../requests";
import { ask } from "../wallet";
import { When } from "./entry";
import { hasScanner } from "./scan";
import { Problems } from "./state";

export const PocketMoney = (): ReactNode => (
  <p className="soft small">{t("A card is pocket money. Whoever holds it can spend its money, and so could whoever printed it.")}</p>
);

const noPayee = { address: "", amount: "", note: "", kind: "", claimedName: "", epoch: "" } as const;

async function openCard(link: string, isChosen: boolean): Promise<void> {
  openLink(link.slice(link.indexOf("#")), await ask("chooseCard", { link, isChosen }));
}

export function CardPin({ link, title, corner, unlocked }: { link: string; title: string; corner?: ReactNode; unlocked?: () => void }): ReactNode {
  return (
    <Page title={title} corner={corner ?? <LanguageMenu />}>
      <Form action={t("Open the card")} submit={(typed) => ask("unlockCard", { link, pin: typed("pin") }).then(unlocked)}>
        <p>{t("Type the PIN that is printed below the secret code. This phone asks for it only once.")}</p>
        <Field label={t("PIN")} name="pin" className="pin" lang="en" required {...verbatim} autoCapitalize="characters" />
      </Form>
      {!corner && <Link press={() => openLink(link.slice(link.indexOf("#")).replace(/&card=\w+/, ""))}>{t("Close")}</Link>}
    </Page>
  );
}

/** The former card's wallet must stay open until its payment is final, because only it can offer that again. */
function Move({ former: { successor, movable }, view, isCard, moved }: { former: FormerCard; view: View; isCard: boolean; moved?: () => void }): ReactNode {
  const { unit } = useUnit();
  const move = async (typed: Typed): Promise<void> => {
    const order = orderOf({ ...noPayee, address: successor, amount: movable }, true);
    await ask("pay", { ...order, fee: "", total: movable, feeRate: 0, password: typed("password") });
    moved?.();
  };
  if (view.history.some((entry) => entry.isOutgoing && isPending(entry))) return <p role="status">{t("A payment of this card is not final yet. Keep this page open.")}</p>;
  if (!movable || !successor) return null;
  return (
    <Form action={t("Move {amount} {unit} to the new card", { amount: localAmount(movable), unit })} submit={move}>
      {!isCard && <Password />}
    </Form>
  );
}

/** The treasurer may have entered the new card for the wrong member. So money moves only to a card whose secret this browser has seen. */
export function Replaced({ former, view, opened, isCard }: { former: FormerCard; view: View; opened: Opened; isCard: boolean }): ReactNode {
  const { unit } = useUnit();
  const clubs = useOtherWallets();
  const needsScan = former.movable && former.successor && !Object.values(clubs).some((club) => club?.address === former.successor);
  const advice = t("Scan the new card to move {amount} {unit}", { amount: localAmount(former.movable), unit });
  return (
    <>
      <Alert>{t("The club no longer pays into this wallet. If you have a new card, scan its secret code. If not, ask the treasurer.")}</Alert>
      {!needsScan && <Move former={former} view={view} isCard={isCard} />}
      {needsScan && (hasScanner ? <button type="button" className="primary" onClick={() => go({ name: "scan" })}>{advice}</button> : <p>{advice}</p>)}
      {needsScan && <Link press={() => go({ name: "pay", payee: { ...noPayee, amount: former.movable } })}>{t("My new wallet has no card")}</Link>}
      {!former.holds && opened.others.length > 0 && <WalletList opened={opened} clubs={clubs} />}
    </>
  );
}

const otherWalletsPauseMs = 15_000;

/** Gives nothing until the servers were heard. It asks again and again, because money can reach a former card at any time. */
function useOtherWallets(): AnswerOf<"otherWallets"> {
  const [clubs, setClubs] = useState({});
  const [round, setRound] = useState(0);
  useEffect(() => {
    let timer: number | undefined;
    let isWanted = true;
    const wait = (): void => void (isWanted && (timer = window.setTimeout(() => setRound(round + 1), otherWalletsPauseMs)));
    if (document.hidden) wait();
    else ask("otherWallets", {}).then(setClubs).then(wait, wait);
    return () => ((isWanted = false), clearTimeout(timer));
  }, [round]);
  return clubs;
}

const openWallet = ({ network }: Opened, slot: string): void => openLink(`#network=${network}&wallet=${slot}`);

/** Leads to the wallets of this browser that the one with this address has replaced, as long as they hold anything. */
export function MoneyOnFormerCards({ address, opened }: { address: string; opened: Opened }): ReactNode {
  const { unit } = useUnit();
  return Object.entries(useOtherWallets()).map(
    ([slot, club]) =>
      club?.former?.successor === address &&
      club.former.holds && (
        <div key={slot} className="card due">
          <p>{rich("A former card on this phone still has <b>{amount} {unit}</b>.", { amount: <Money amount={club.former.holds} />, unit })}</p>
          <button type="button" className="primary" onClick={() => openWallet(opened, slot)}>
            {t("Move it here")}
          </button>
        </div>
      ),
  );
}

/** Without a `view`, the browser has only a desk of the card's club, or else only wallets of another club. A replacement `isChosen` if the open wallet is. */
export function AnotherCard({ link, view, isCard = false, isChosen = true, hasDesk = false }: { link: string; view: View | null; isCard?: boolean; isChosen?: boolean; hasDesk?: boolean }): ReactNode {
  const { unit } = useUnit();
  const [card, setCard] = useState<{ kind: OtherCard } | string | null>(view ? null : { kind: "other" });
  const [isMoving, setMoving] = useState(false);
  const former = view?.club?.former;
  const isMoved = isMoving && !former?.holds;
  useEffect(() => void (isMoved && openCard(link, isChosen)), [isMoved, link, isChosen]);
  const hasWallet = view !== null;
  const isUnknown = card === null;
  useEffect(() => {
    if (hasWallet && isUnknown) ask("otherCard", { link }).then((kind) => (kind === "same" ? replace(home) : setCard({ kind })), (error: unknown) => setCard(errorText(error)));
  }, [link, hasWallet, isUnknown]);
  useEffect(() => () => void ask("lockCards", {}), []);
  const stay = <Link press={() => (view ? replace(home) : openLink(hasDesk ? `#${/network=\w+/.exec(link)?.[0]}&wallet=desk` : "#"))}>{t("Close")}</Link>;
  if (card === null || typeof card === "string")
    return <Page title={t("Card")} corner={stay}>{card ? <Alert>{card}</Alert> : <p className="soft">{t("One moment …")}</p>}</Page>;
  if (card.kind === "locked") return <CardPin link={link} title={t("Card")} corner={stay} unlocked={() => setCard(null)} />;
  if (card.kind === "bar") {
    return (
      <Page title={t("The bar's card")} corner={stay}>
        <p>{t("The till opens beside your own wallet. You still pay with your own.")}</p>
        <Form action={t("Open the till")} submit={() => openCard(link, false)} />
      </Page>
    );
  }
  const isNew = card.kind === "replacement";
  // A finder of the old card could spend its money.
  const mustMove = isNew && isCard && Boolean(former?.holds);
  return (
    <Page title={isNew ? t("Your new card") : t("Another card")} corner={stay}>
      {view ? (
        <p>{rich("This phone already has a wallet with <b>{amount} {unit}</b>. It stays here, and Settings leads back to it.", { amount: <Money amount={view.balance.own} />, unit })}</p>
      ) : (
        <Alert>{hasDesk ? t("This is the secret code of a card. The desk needs only its public code.") : t("This card is not of the club whose wallet you have here, whatever its name says.")}</Alert>
      )}
      {view && <Problems view={view} isPaying />}
      {view && isNew && former && <Move former={former} view={view} isCard={isCard} moved={() => setMoving(true)} />}
      {!mustMove && (
        <Form action={t("Use this card from now on")} look={isNew && !former?.holds ? "primary" : "secondary"} submit={() => openCard(link, isChosen || !isNew)}>
          {!isNew && <p>{t("Use it only if it is your own card.")}</p>}
        </Form>
      )}
      <PocketMoney />
    </Page>
  );
}

export function OtherWallets({ opened }: { opened: Opened }): ReactNode {
  const clubs = useOtherWallets();
  return opened.others.length > 0 && <WalletList opened={opened} clubs={clubs} />;
}

function WalletList({ opened, clubs }: { opened: Opened; clubs: AnswerOf<"otherWallets"> }): ReactNode {
  const kindOf = (slot: string): string => {
    if (isDeskSlot(slot)) return t("Treasurer's desk");
    if (slot === "own") return t("Wallet with a seed phrase");
    return { bar: t("Till"), replaced: t("Former card"), member: t("Card"), "": t("Card") }[clubs[slot]?.role ?? ""];
  };
  return (
    <>
      <h2>{t("Other wallets in this browser")}</h2>
      <ul className="stack">
        {opened.others.map(({ slot, madeAt }) => (
          <li key={slot}>
            <button type="button" className="card request" onClick={() => openWallet(opened, slot)}>
              <strong>{kindOf(slot)}</strong>
              <span className="soft small">{rich("first opened {time}", { time: <When seconds={madeAt / 1000} /> })}</span>
            </button>
          </li>
        ))}
      </ul>
    </>
  );
}

/** Offers to let links use this wallet, if they use another one now. */
export function Choose({ opened: { isChosen, slot, network } }: { opened: Opened }): ReactNode {
  if (isChosen) return null;
  return (
    <button type="button" onClick={() => openLink(`#network=${network}`, { slot, isChosen: true })}>
      {t("Pay with this wallet from now on")}
    </button>
  );
}
