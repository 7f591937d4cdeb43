// SPDX-License-Identifier: Apache-2.0
// The words from which a wallet's keys come.
import { useState, type ReactNode } from "react";
import type { Words } from "#messages/wallet";
import { locale, t } from "../../language/language";
import { go } from "../navigation";
import { Field, Form, Link, Page, Password, refusal, verbatim, type Typed } from "../parts";
import { ask } from "../wallet";

export const Forgotten = (): ReactNode => <Link press={() => go({ name: "restore" })}>{t("I forgot my password")}</Link>;

function WordList({ words: { words, hasPassphrase } }: { words: Words }): ReactNode {
  return (
    <>
      <p>{t("These words are your seed phrase. Write them on paper, in this order. The browser may delete this wallet at any time, and then only these words bring your money back.")}</p>
      {locale() !== "en" && <p>{t("The words are English. Copy them exactly, and do not translate them.")}</p>}
      <ol className="card words" lang="en" translate="no">
        {words.split(" ").map((word, index) => (
          <li key={index}>{word}</li>
        ))}
      </ol>
      <p className="soft small">{t("Anyone who reads them can take your money.")} {hasPassphrase && t("They work only with your passphrase.")}</p>
    </>
  );
}

function OpenWords({ opened, needsPassword = true }: { opened: (words: Words) => void; needsPassword?: boolean }): ReactNode {
  return (
    <Form action={t("Show the words")} submit={(typed) => ask("words", { password: typed("password") }).then(opened)}>
      {needsPassword && <Password />}
    </Form>
  );
}

/** Asks for one word of each half. */
function Check({ words, back }: { words: string[]; back: () => void }): ReactNode {
  const half = words.length / 2;
  const [places] = useState(() => [0, half].map((first) => first + Math.floor(Math.random() * half)));
  const check = async (typed: Typed): Promise<void> => {
    const wrong = places.find((place) => typed(`${place}`).trim().toLowerCase() !== words[place]);
    if (wrong !== undefined) throw refusal(t("word {number} is another one", { number: wrong + 1 }), t("look at the words again"));
    await ask("confirmWords", {});
  };
  return (
    <Page title={t("Check your paper")} corner={null}>
      <p>{t("Type these two words from your paper.")}</p>
      <Form action={t("Open the wallet")} submit={check}>
        {places.map((place) => (
          <Field key={place} label={t("Word {number}", { number: place + 1 })} name={`${place}`} required {...verbatim} />
        ))}
      </Form>
      <Link press={back}>{t("Show the words again")}</Link>
    </Page>
  );
}

/** Stands before all other screens until the words are written down. After a reload it needs the password. */
export function WriteWords({ words, opened }: { words: Words | null; opened: (words: Words) => void }): ReactNode {
  const [isChecking, setChecking] = useState(false);
  if (words && isChecking) return <Check words={words.words.split(" ")} back={() => setChecking(false)} />;
  return (
    <Page title={t("Your twelve words")} corner={null}>
      {words ? (
        <>
          <WordList words={words} />
          <button type="button" className="primary" onClick={() => setChecking(true)}>
            {t("I have written them down")}
          </button>
        </>
      ) : (
        <>
          <p>{t("You have not finished writing down your seed phrase.")}</p>
          <OpenWords opened={opened} />
          <Link press={() => go({ name: "remove" })}>{t("Start anew")}</Link>
        </>
      )}
    </Page>
  );
}

export function ShowWords({ isCard }: { isCard: boolean }): ReactNode {
  const [words, setWords] = useState<Words | null>(null);
  return (
    <Page title={t("Your words")}>
      {words ? (
        <WordList words={words} />
      ) : (
        <>
          <p>{t("Make sure that nobody sees your screen.")}</p>
          <OpenWords opened={setWords} needsPassword={!isCard} />
          {!isCard && <Forgotten />}
        </>
      )}
    </Page>
  );
}
