// SPDX-License-Identifier: Apache-2.0
// The opening and the sheet. Neither needs a run.
import { type ReactNode, useState } from "react";
import { locale, t } from "../language/language";
import { download } from "../saving/download";
import { MainButton } from "./controls";
import { doneIn } from "./deeds";
import { Crowd, Face } from "./drawings/face";
import { Actor, Coin, Shop, Thing, type ThingName } from "./drawings/things";
import { parts } from "./path";
import type { Answers } from "./step";
import { Heading } from "./task";
import { grace, others, you } from "./world";

export function Cover({ title, text, picture, children }: { title: string; text: string; picture: ReactNode; children: ReactNode }): ReactNode {
  return (
    <div className="task cover">
      <div className="task-text">
        <Heading title={title} />
        <p>{text}</p>
      </div>
      <div className="task-picture">
        <div className="scene">{picture}</div>
      </div>
      <div className="task-controls">{children}</div>
    </div>
  );
}

/** `goOn` is null for a student who has not begun. */
export function Opening({ goOn, startAgain }: { goOn: (() => void) | null; startAgain: () => void }): ReactNode {
  const picture = (
    <div className="trio town">
      <Actor caption={t("You")}>
        <Face who={you} mood="sly" />
        <Coin amount="10" />
      </Actor>
      <Crowd people={others.filter((who) => who !== grace)} mood="glad" />
      <div>
        <Shop keeper={grace} mood="calm" sign={t("Bicycles")} />
        <Thing name="bicycle" />
      </div>
    </div>
  );
  return (
    <Cover title={t("Money without a bank")} text={t("Why not a bank? Cheat as the bank first. Then try the same against ten people who keep a blockchain, as Bitcoin does.")} picture={picture}>
      <MainButton label={goOn ? t("Go on") : t("Start")} press={goOn ?? startAgain} />
      {goOn ? (
        <button type="button" onClick={startAgain}>
          {t("Start again")}
        </button>
      ) : (
        <span className="soft">{t("about 25 minutes")}</span>
      )}
    </Cover>
  );
}

interface Badge {
  thing: ThingName;
  text: string;
  isMissing?: boolean;
}

function Badges({ badges }: { badges: Badge[] }): ReactNode {
  return (
    <ul className="badges">
      {badges.map(({ thing, text, isMissing }) => (
        <li key={thing} className={isMissing ? "missing" : undefined}>
          <Thing name={thing} /> {text}
        </li>
      ))}
    </ul>
  );
}

function badgesOf(answers: Answers): Badge[] {
  const badges = new Map<ThingName, Badge>();
  for (const part of parts) {
    for (const step of part.steps) {
      const [{ badge }, done] = [step, doneIn(step, answers)];
      const deed = done && step.deed?.(done);
      if (badge && (deed || !badges.has(badge.thing))) badges.set(badge.thing, { thing: badge.thing, text: typeof deed === "string" ? deed : t("Skipped: {part}", { part: badge.title ?? part.title }), isMissing: !deed });
    }
  }
  return Array.from(badges.values());
}

/** What this student did, to print or save. The name is not stored, since the computer may be shared. */
export function Report({ answers }: { answers: Answers }): ReactNode {
  const [name, setName] = useState("");
  const [title, warning] = [t("What you did"), t("Anybody can forge this unsigned sheet.")];
  const badges = badgesOf(answers);
  const lines = [t("Money without a bank"), title, name, new Date().toLocaleDateString(locale()), "", ...badges.map(({ text }) => text), "", warning, ""];
  return (
    <Cover title={title} text={warning} picture={<Badges badges={badges} />}>
      <label className="student-name">
        {t("Name")} <input maxLength={60} autoComplete="off" value={name} onChange={({ target }) => setName(target.value)} />
      </label>
      <MainButton label={t("Print")} press={() => print()} />
      <button type="button" onClick={() => download(new Blob([lines.join("\n")], { type: "text/plain;charset=utf-8" }), "bezant-lessons.txt")}>
        {t("Save")}
      </button>
    </Cover>
  );
}
