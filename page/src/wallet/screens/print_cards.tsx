// SPDX-License-Identifier: Apache-2.0
// Blank cards to print. Their secrets are only in this component's state.
import { useEffect, useRef, useState, type ReactNode } from "react";
import type { BlankCard } from "#messages/wallet";
import { t } from "../../language/language";
import { QrCode } from "../../qr_code";
import { Field, Form, grouped, Link, Note, Page } from "../parts";
import { ask } from "../wallet";
import { PocketMoney } from "./card";

const cardsOnPage = 4;

/** The right third folds over the middle one, which hides all secrets. */
export function Card({ card: { publicLink, secretLink, pin, address, words }, club, name, mark = "" }: { card: BlankCard; club: string; name?: string; mark?: string }): ReactNode {
  return (
    <section className="printed-card">
      <div>
        <strong><Note text={club} /></strong>
        <p className="write">{name ? <><b><Note text={name} /></b> · <Note text={mark} /></> : t("Name:")}</p>
        <QrCode text={publicLink} name={t("the public code")} />
        <p><b>{t("Public code")}</b> · {t("for the treasurer")}</p>
        <code translate="no">{grouped(address)}</code>
      </div>
      <div>
        <strong>{t("Secret words")}</strong>
        <ol lang="en" translate="no">
          {words.split(" ").map((word, index) => (
            <li key={index}>{word}</li>
          ))}
        </ol>
        <p>{t("A card is pocket money. Whoever holds it can spend its money, and so could whoever printed it.")}</p>
      </div>
      <div>
        <strong>{t("Secret code")}</strong>
        <QrCode text={secretLink} name={t("the secret code")} />
        <p className="pin">{t("PIN")} <b translate="no">{pin}</b></p>
        <p>{t("Scan it with your phone's camera, and type the PIN. Show both to nobody.")}</p>
        <p><b>{t("Fold this part over the words.")}</b></p>
      </div>
    </section>
  );
}

/** Gives a text on the progress, and what makes cards. That stops with its screen, because a hundred can take a phone minutes. */
export function useCardMaker(): [string, (count: number) => Promise<BlankCard[]>] {
  const [progress, setProgress] = useState("");
  const isShown = useRef(true);
  useEffect(() => ((isShown.current = true), () => void (isShown.current = false)), []);
  const make = async (count: number): Promise<BlankCard[]> => {
    const made: BlankCard[] = [];
    while (isShown.current && made.length < count) {
      setProgress(t("Cards that are ready: {made} of {count}", { made: `${made.length}`, count: `${count}` }));
      made.push(...(await ask("blankCards", { count: Math.min(cardsOnPage, count - made.length) })));
    }
    return made;
  };
  return [progress, (count) => make(count).finally(() => setProgress(""))];
}

export function PrintCards({ club }: { club: string }): ReactNode {
  const [cards, setCards] = useState<BlankCard[]>([]);
  const [progress, make] = useCardMaker();
  const [hasPrinted, setPrinted] = useState(false);
  // A second print of the same cards would give two members one wallet. A page cannot tell whether a print was cancelled.
  const printOnce = (): void => (print(), setPrinted(true));
  useEffect(() => setPrinted(false), [cards]);
  return (
    <Page title={t("Print blank cards")} hasSheet={cards.length > 0}>
      {cards.length === 0 ? (
        <Form action={t("Make the cards")} submit={(typed) => make(cardsOnPage * Number(typed("pages"))).then(setCards)}>
          <p>{t("Each card is a new, empty wallet. This device keeps none of their secrets.")}</p>
          <Field label={t("Pages, with four cards each")} name="pages" type="number" min={1} max={25} defaultValue={1} required />
          <PocketMoney />
          {progress && <p role="status">{progress}</p>}
        </Form>
      ) : (
        <>
          <p>{t("Print them once, on paper, and not into a file. Then cut them apart, and fold each before you hand it out.")}</p>
          <button type="button" className="primary" onClick={hasPrinted ? () => setCards([]) : printOnce}>
            {hasPrinted ? t("Done: forget these cards") : t("Print")}
          </button>
          {hasPrinted && <Link press={() => print()}>{t("Nothing was printed: try again")}</Link>}
          <div className="sheet cards">
            {cards.map((card) => (
              <Card key={card.address} card={card} club={club} />
            ))}
          </div>
        </>
      )}
    </Page>
  );
}
