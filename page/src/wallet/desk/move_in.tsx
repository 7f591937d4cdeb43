// SPDX-License-Identifier: Apache-2.0
// A club moves in from its spreadsheet: paste, check, print, and only then enter. The cards' secrets are only in this component's state.
import { useState, type ReactNode } from "react";
import type { Sheet, SheetColumn, SheetPreview, SheetReading } from "#messages/desk";
import type { BlankCard } from "#messages/wallet";
import { locale, plural, t } from "../../language/language";
import { say } from "../../language/say";
import { newKey, replace } from "../navigation";
import { Alert, failureText, Field, Form, Link, Money, Note, Page } from "../parts";
import { PocketMoney } from "../screens/card";
import { Card, useCardMaker } from "../screens/print_cards";
import { ask } from "../wallet";
import { useAnswer, type DeskProps } from "./parts";

function Columns({ reading: { columns, samples, headingRows, preview }, change }: { reading: SheetReading; change: (said: Partial<Sheet>) => void }): ReactNode {
  const [wasUnclear] = useState(!preview);
  const meanings: Record<SheetColumn, string> = {
    "": t("Choose …"),
    unused: t("Not needed"),
    name: t("Name"),
    firstName: t("First name"),
    balance: t("Balance: below 0 is a debt"),
    debt: t("Debt"),
    rate: t("Rate of dues"),
  };
  return (
    <details open={wasUnclear}>
      <summary>{t("What the columns have")}</summary>
      <div className="stack">
        {columns.map((meaning, at) => samples[at].length > 0 && (
          <label key={at}>
            <Note text={`${samples[at].join(" · ")} …`} />
            <select value={meaning} onChange={({ target }) => change({ headingRows, columns: columns.map((each, index) => (index === at ? (target.value as SheetColumn) : each)) })}>
              {Object.entries(meanings).map(([value, label]) => <option key={value} value={value}>{label}</option>)}
            </select>
          </label>
        ))}
        <Field label={t("Rows above the first member")} type="number" min={0} max={20} defaultValue={headingRows} onChange={({ target }) => change({ columns, headingRows: Number(target.value) })} />
      </div>
    </details>
  );
}

function People({ preview: { people, credits, debts, total, warnings } }: { preview: SheetPreview }): ReactNode {
  const cell = (amount: string): ReactNode => <td>{amount && <Money amount={amount} />}</td>;
  const remarkOn = ({ needsCard, isLeftOut, isOpened }: SheetPreview["people"][number]): string =>
    isLeftOut ? t("is left out: has left, has another name or has no card") : [!needsCard && t("keeps the card"), isOpened && t("balance booked before")].filter(Boolean).join(" · ");
  return (
    <>
      <table className="report newcomers">
        <thead>
          <tr>{[t("Name"), t("Credit"), t("Debt"), t("Rate")].map((title) => <th key={title} scope="col">{title}</th>)}</tr>
        </thead>
        <tbody>
          {people.map((person) => (
            <tr key={person.name}>
              <th scope="row"><Note text={person.name} /> <span className="soft small">{remarkOn(person)}</span></th>
              {cell(person.credit)}{cell(person.debt)}{cell(person.rate)}
            </tr>
          ))}
          <tr className="total"><th scope="row">{plural("{count} member", "{count} members", people.length)}</th>{cell(credits)}{cell(debts)}<td /></tr>
        </tbody>
      </table>
      {total && <p>{t("The last row is taken for a total, and is left out.")} <Note text={total} /></p>}
      {warnings.map((each, index) => <Alert key={index}>{say(each)}</Alert>)}
    </>
  );
}

/** The sheet whose cards were printed last, with their addresses. The desk may lock itself while the treasurer cuts them apart. */
let printed: (Sheet & { cards: string[] }) | null = null;

async function offer(sheet: Sheet): Promise<void> {
  const order = { kind: "moveIn", key: newKey(), sealedText: await ask("sealText", { text: JSON.stringify(sheet) }) } as const;
  await ask("deskStep", order);
  printed = null;
  replace({ name: "order", order });
}

function HoldsAll({ sheet }: { sheet: Sheet & { cards: string[] } }): ReactNode {
  return <Form action={plural("I hold the card", "I hold all {count} cards", sheet.cards.filter(Boolean).length)} submit={() => offer(sheet)} />;
}

interface Printing {
  sheet: Sheet;
  /** For each member of the sheet; null if she needs none. */
  cards: ({ name: string; card: BlankCard } | null)[];
  /** Tells these cards from those of an earlier attempt. */
  time: string;
}

function PrintNamedCards({ printing: { sheet, cards, time }, club }: { printing: Printing; club: string }): ReactNode {
  const [hasPrinted, setPrinted] = useState(false);
  const withCards = { ...sheet, cards: cards.map((each) => each?.card.address ?? "") };
  const printAll = (): void => ((printed = withCards), print(), setPrinted(true));
  const named = cards.filter((each) => each !== null);
  return (
    <Page title={t("Print the cards")} hasSheet>
      <p>{t("Print them once, on paper, and not into a file. Then cut them apart, and fold each before you hand it out.")}</p>
      <p>{t("The cards are numbered. Nothing is entered or paid until you hold them all, because nobody can print them again.")}</p>
      {hasPrinted ? (
        <>
          <HoldsAll sheet={withCards} />
          <Link press={() => print()}>{t("Some are missing: print again")}</Link>
        </>
      ) : (
        <button type="button" className="primary" onClick={printAll}>{t("Print")}</button>
      )}
      <div className="sheet cards">
        {named.map(({ name, card }, index) => <Card key={card.address} card={card} club={club} name={name} mark={`${index + 1}/${named.length} · ${time}`} />)}
      </div>
    </Page>
  );
}

function Check({ text, isFirst, back, done }: { text: string; isFirst: boolean; back: () => void; done: (printing: Printing) => void }): ReactNode {
  const [sheet, setSheet] = useState<Sheet>({ text });
  const answer = useAnswer(() => ask("readSheet", sheet).then((reading) => ({ ...reading, of: sheet })), JSON.stringify(sheet));
  const [progress, makeCards] = useCardMaker();
  const reading = typeof answer === "string" ? null : answer;
  const count = reading?.preview?.people.filter(({ needsCard }) => needsCard).length ?? 0;
  const goOn = async (shown: Sheet, { people }: SheetPreview): Promise<void> => {
    if (count === 0) return offer(shown);
    const made = await makeCards(count);
    const cards = people.map(({ name, needsCard }) => (needsCard && made.length > 0 ? { name, card: made.splice(0, 1)[0] } : null));
    done({ sheet: shown, cards, time: new Date().toLocaleString(locale(), { dateStyle: "short", timeStyle: "short" }) });
  };
  const { preview, problem, row } = reading ?? {};
  return (
    <Page title={t("Is this your sheet?")}>
      {typeof answer === "string" && <Alert>{answer}</Alert>}
      {answer === null && <p className="soft">{t("One moment …")}</p>}
      {/* A choice counts at once, because the next may come before the answer to it. */}
      {reading && !progress && <Columns reading={{ ...reading, ...sheet }} change={(said) => setSheet({ text, ...said })} />}
      {problem && <Alert>{row && <><Note text={row} /> </>}{failureText(problem)}</Alert>}
      {reading && preview && (
        <Form action={count > 0 ? plural("Make {count} card", "Make {count} cards", count) : t("Continue")} submit={() => goOn(reading.of, preview)}>
          <People preview={preview} />
          {count > 0 && <p className={isFirst ? "soft small" : "warning"}>{t("If you have printed cards for this sheet before, destroy those of the members who get one now. All others keep theirs.")}</p>}
          {count > 0 && <PocketMoney />}
          {progress && <p role="status">{progress}</p>}
        </Form>
      )}
      {!progress && <Link press={back}>{t("No, go back")}</Link>}
    </Page>
  );
}

export function MoveIn({ desk, view }: DeskProps): ReactNode {
  const [{ text, isRead }, setPasted] = useState({ text: "", isRead: false });
  const [printing, setPrinting] = useState<Printing | null>(null);
  if (printing) return <PrintNamedCards printing={printing} club={view.name} />;
  if (isRead) return <Check text={text} isFirst={desk.members.length === 0} back={() => setPasted({ text, isRead: false })} done={setPrinting} />;
  return (
    <Page title={t("Move in from a spreadsheet")}>
      {printed && <section className="card stack"><p>{t("You have printed cards. If you hold them all, go on with those.")}</p><HoldsAll sheet={printed} /></section>}
      <Form action={t("Continue")} submit={(typed) => Promise.resolve(setPasted({ text: typed("sheet"), isRead: true }))}>
        <p>{t("Copy your list of members with its headings: names, and perhaps balances and rates of dues. Each member gets a card with her name and her credit. You see all of it before anything is done.")}</p>
        <label>
          {t("Paste the cells here")}
          <textarea name="sheet" rows={8} wrap="off" defaultValue={text} required autoComplete="off" spellCheck={false} />
        </label>
      </Form>
    </Page>
  );
}
