// SPDX-License-Identifier: Apache-2.0
// The first page of a server of many classes: students go on to join, and teachers make a class.
import type { Failure } from "#messages/run";
import "../../style.css";
import "./rooms.css";
import { type ReactNode, useState } from "react";
import { authorize } from "../../channel/server";
import { Logo } from "../../header";
import { t } from "../../language/language";
import { LanguageMenu } from "../../language/menu";
import { rich } from "../../language/rich";
import { ask, failureOf } from "../../program";
import { openRoot } from "../../root";
import { codeOf } from "../phone/visits";
import { failureText, timeOf } from "../wording";
import { addOwnClass, forgetOwnClass, type OwnClass, ownClasses } from "./own_classes";

/** The wall finds the secret of a class that this browser keeps. So the browser's history and its suggestions do not show it. */
const wallOf = ({ code, secret }: OwnClass): string => `wall/#${ownClasses().some((one) => one.code === code) ? code : secret}`;

function titleOf(own: OwnClass): ReactNode {
  const code = <span translate="no">{own.code}</span>;
  if (!own.made) return rich("Wall of {code}", { code });
  return rich("Wall of {code}, made on {date}", { code, date: timeOf(own.made, { dateStyle: "medium", timeStyle: "short" }) });
}

async function makeClass(password: string): Promise<void> {
  authorize(`Basic ${btoa(String.fromCharCode(...new TextEncoder().encode(`teacher:${password.trim()}`)))}`);
  const made = await ask<OwnClass>("api/rooms", {});
  addOwnClass({ ...made, made: Date.now() });
  location.assign(wallOf(made));
}

/** Asks for the code here, since the phone's page goes back to the last class if it is given none. */
function Students(): ReactNode {
  const [code, setCode] = useState("");
  return (
    <section className="card">
      <h2>{t("Students")}</h2>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          location.assign(`join/#${encodeURIComponent(codeOf(code))}`);
        }}
      >
        <input aria-label={t("Code on the wall")} placeholder={t("code on the wall")} required autoComplete="off" autoCapitalize="characters" spellCheck={false} value={code} onChange={({ target }) => setCode(target.value)} />
        <button type="submit" className="primary">
          {t("Join a class")}
        </button>
      </form>
      <p>
        <a href="lessons/">{t("Take the lessons on your own")}</a>
      </p>
    </section>
  );
}

function Teachers(): ReactNode {
  const [password, setPassword] = useState("");
  const [failure, setFailure] = useState<Failure | null>(null);
  const [isAsking, setAsking] = useState(false);
  const [classes, setClasses] = useState(ownClasses);
  const make = (): void => {
    setAsking(true);
    makeClass(password)
      .then(() => setPassword(""), (error: unknown) => setFailure(failureOf(error)))
      .finally(() => {
        setAsking(false);
        setClasses(ownClasses());
      });
  };
  const forget = (code: string): void => {
    if (confirm(t("Forget this class in this browser? Then only its secret link opens its wall."))) forgetOwnClass(code);
    setClasses(ownClasses());
  };
  return (
    <section className="card">
      <h2>{t("Teachers")}</h2>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          if (!isAsking) make();
        }}
      >
        <input aria-label={t("Password")} placeholder={t("password of this server")} type="password" required maxLength={200} value={password} onChange={({ target }) => setPassword(target.value)} />
        <button type="submit">{t("New class")}</button>
      </form>
      {failure && <p role="alert" className="impossible">{failureText(failure)}</p>}
      {classes.length > 0 && <h3>{t("Your classes. Any user of this browser can open them.")}</h3>}
      <ul>
        {classes.map((one) => (
          <li key={one.code}>
            <a href={wallOf(one)}>
              {titleOf(one)}
            </a>
            <button type="button" className="plain link soft" onClick={() => forget(one.code)}>
              {rich("Forget<unseen> {code}</unseen>", { code: <bdi>{one.code}</bdi>, unseen: (text) => <span className="unseen">{text}</span> })}
            </button>
          </li>
        ))}
      </ul>
    </section>
  );
}

// The QR code of a wall has the code of its class after the #.
const joinByCode = (): void => void (location.hash.length > 1 && location.replace(`join/${location.hash}`));
joinByCode();
window.addEventListener("hashchange", joinByCode);
document.title = t("Bezant: classes");
openRoot()(
  <main className="rooms">
    <h1>
      <Logo /> Bezant
    </h1>
    <LanguageMenu />
    <p>{t("A class in which each phone keeps the blockchain, pays, mines and cheats.")}</p>
    <Students />
    <Teachers />
  </main>,
);
