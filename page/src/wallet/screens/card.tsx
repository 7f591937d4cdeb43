// SPDX-License-Identifier: Apache-2.0
// A card's PIN; a browser that has a wallet meets another card; and the list of its wallets.
import { useEffect, useState, type ReactNode } from "react";
import { localAmount, t } from "../../language/language";
import { LanguageMenu } from "../../language/menu";
import { rich } from "../../language/rich";
import { useUnit } from "../../unit";
import { home, openLink, orderOf, replace } from "../navigation";
import { Alert, errorText, Field, Form, Link, Money, Page, Password, verbatim, type Typed } from "../parts";
import { isDeskSlot, type Opened, type OtherCard, type View } from "../protocol";
import { ask } from "../wallet";
import { When } from "./entry";
import { Problems } from "./state";

export const PocketMoney = (): ReactNode => (
  <p className="soft small">{t("A card is pocket money. Whoever holds it can spend its money, and so could whoever printed it.")}</p>
);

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

/** The old wallet stays open until its payment is final, because only it can offer that again. */
function Move({ link, address, view, isCard }: { link: string; address: string; view: View; isCard: boolean }): ReactNode {
  const { unit } = useUnit();
  const [isMoving, setMoving] = useState(false);
  const isPending = view.history.some(({ status, isOutgoing }) => status === "waiting" && isOutgoing);
  const isEmpty = view.balance.own === "0.00";
  useEffect(() => void (isMoving && isEmpty && !isPending && openCard(link, true)), [isMoving, isEmpty, isPending, link]);
  const move = async (typed: Typed): Promise<void> => {
    const amount = view.balance.own;
    const order = orderOf({ address, amount, note: "", kind: "", claimedName: "", epoch: "" }, true);
    await ask("pay", { ...order, fee: "", total: amount, feeRate: 0, password: typed("password") });
    setMoving(true);
  };
  if (isPending) return <p role="status">{t("The money is on its way. Keep this page open.")}</p>;
  if (isEmpty) return null;
  return (
    <Form action={t("Move {amount} {unit} to the new card", { amount: localAmount(view.balance.own), unit })} submit={move}>
      {!isCard && <Password />}
    </Form>
  );
}

/** Without a `view`, the browser has only a desk of the card's club, or else only wallets of another club. */
export function AnotherCard({ link, view, isCard = false, hasDesk = false }: { link: string; view: View | null; isCard?: boolean; hasDesk?: boolean }): ReactNode {
  const { unit } = useUnit();
  const [card, setCard] = useState<OtherCard | string | null>(view ? null : { kind: "other", address: "" });
  const hasWallet = view !== null;
  const isUnknown = card === null;
  useEffect(() => {
    if (hasWallet && isUnknown) ask("otherCard", { link }).then((found) => (found.kind === "same" ? replace(home) : setCard(found)), (error: unknown) => setCard(errorText(error)));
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
  // Once the new card is chosen, no scan leads back to the money on the old one.
  const mustMove = isNew && isCard && view?.balance.own !== "0.00";
  return (
    <Page title={isNew ? t("Your new card") : t("Another card")} corner={stay}>
      {view ? (
        <p>{rich("This phone already has a wallet with <b>{amount} {unit}</b>. It stays here, and Settings leads back to it.", { amount: <Money amount={view.balance.own} />, unit })}</p>
      ) : (
        <Alert>{hasDesk ? t("This is the secret code of a card. The desk needs only its public code.") : t("This card is not of the club whose wallet you have here, whatever its name says.")}</Alert>
      )}
      {view && <Problems view={view} isPaying />}
      {view && isNew && <Move link={link} address={card.address} view={view} isCard={isCard} />}
      {!mustMove && (
        <Form action={t("Use this card from now on")} look={isNew && view?.balance.own === "0.00" ? "primary" : "secondary"} submit={() => openCard(link, true)}>
          {!isNew && <p>{t("Use it only if it is your own card.")}</p>}
        </Form>
      )}
      <PocketMoney />
    </Page>
  );
}

export function OtherWallets({ opened: { others, network } }: { opened: Opened }): ReactNode {
  if (others.length === 0) return null;
  const kindOf = (slot: string): string => (isDeskSlot(slot) ? t("Treasurer's desk") : slot === "own" ? t("Wallet with a seed phrase") : t("Card"));
  return (
    <>
      <h2>{t("Other wallets in this browser")}</h2>
      <ul className="stack">
        {others.map(({ slot, madeAt }) => (
          <li key={slot}>
            <button type="button" className="card request" onClick={() => openLink(`#network=${network}&wallet=${slot}`)}>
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
