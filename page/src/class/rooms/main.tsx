// SPDX-License-Identifier: Apache-2.0
// The first page of a server of many classes: students go on to join, and teachers make a class.
import "../../style.css";
import "./rooms.css";
import { type ReactNode, useState } from "react";
import { authorize } from "../../channel/server";
import { Logo } from "../../header";
import { ask, failureOf } from "../../program";
import type { Failure } from "../../protocol";
import { openRoot } from "../../root";
import { sentence } from "../../texts";
import { codeOf } from "../phone/visits";
import { addOwnClass, forgetOwnClass, type OwnClass, ownClasses } from "./own_classes";

/** The wall finds the secret of a class that this browser keeps. So the browser's history and its suggestions do not show it. */
const wallOf = ({ code, secret }: OwnClass): string => `wall/#${ownClasses().some((one) => one.code === code) ? code : secret}`;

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
      <h2>Students</h2>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          location.assign(`join/#${encodeURIComponent(codeOf(code))}`);
        }}
      >
        <input aria-label="Code on the wall" placeholder="code on the wall" required autoComplete="off" autoCapitalize="characters" spellCheck={false} value={code} onChange={({ target }) => setCode(target.value)} />
        <button type="submit" className="primary">
          Join a class
        </button>
      </form>
      <p>
        <a href="lessons/">Take the lessons on your own</a>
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
    if (confirm("Forget this class in this browser? Then only its secret link opens its wall.")) forgetOwnClass(code);
    setClasses(ownClasses());
  };
  return (
    <section className="card">
      <h2>Teachers</h2>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          if (!isAsking) make();
        }}
      >
        <input aria-label="Password" placeholder="password of this server" type="password" required maxLength={200} value={password} onChange={({ target }) => setPassword(target.value)} />
        <button type="submit">New class</button>
      </form>
      {failure && <p role="alert" className="impossible">{`${sentence(failure.what)} ${sentence(failure.advice)}`}</p>}
      {classes.length > 0 && <h3>Your classes. Whoever uses this browser can open them.</h3>}
      <ul>
        {classes.map((one) => (
          <li key={one.code}>
            <a href={wallOf(one)}>
              Wall of <span translate="no">{one.code}</span>
              {one.made && `, made on ${new Date(one.made).toLocaleString("en-GB", { dateStyle: "medium", timeStyle: "short" })}`}
            </a>
            <button type="button" className="plain link soft" onClick={() => forget(one.code)}>
              Forget<span className="unseen"> {one.code}</span>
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
openRoot()(
  <main className="rooms">
    <h1>
      <Logo /> Bezant
    </h1>
    <p>A class in which each phone keeps the blockchain, pays, mines and cheats.</p>
    <Students />
    <Teachers />
  </main>,
);
