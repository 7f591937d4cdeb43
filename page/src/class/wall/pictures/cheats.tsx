// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import { ruleOf } from "../../../chain/rules";
import type { Run } from "../../../moment";
import { counted } from "../../../texts";
import { tally } from "../facts/chains";
import { attemptsOf, type Attempt } from "../facts/cheats";
import { Figure, Name, Names, type PictureProps } from "./parts";

const titles: Record<Attempt["cheat"], string> = {
  twice: "Spend a coin twice",
  forge: "Spend somebody's coin",
  inflate: "Give yourself 1,000 BZT",
  tamper: "Change an old payment",
};

/** One kind of cheat: how often, by whom lately, and the rule that has stopped most of them. */
function Row({ run, title, attempts }: { run: Run; title: string; attempts: Attempt[] }): ReactNode {
  const commonest = tally(attempts.flatMap(({ rule }) => rule ?? [])).at(0);
  return (
    <li>
      <b className="count">{attempts.length}</b>
      <p>
        <b>{title}</b>
        <span className="who">
          <Names run={run} students={attempts.map(({ who }) => who).reverse()} />
        </span>
      </p>
      <p className={commonest ? "impossible" : "soft"}>
        {commonest ? `${commonest[1]} stopped: ${ruleOf(commonest[0]).title}` : attempts.length > 0 ? "Nobody has refused it yet" : "Nobody has tried it"}
      </p>
    </li>
  );
}

/** The fourth task: a tally of all cheats. */
export function CheatsPicture({ run }: PictureProps): ReactNode {
  const attempts = attemptsOf(run);
  const stopped = attempts.filter(({ rule }) => rule !== null);
  const newest = attempts.findLast(({ refusers }) => refusers.length > 0);
  const cheaters = new Set(attempts.map(({ who }) => who)).size;
  const title = `${counted(cheaters, "student")} tried ${counted(attempts.length, "cheat")}: ${stopped.length} stopped`;
  const note = newest && (
    <>
      Newest: <Names run={run} students={newest.refusers} /> stopped <Name run={run} who={newest.who} />.
    </>
  );
  return (
    <Figure title={attempts.length === 0 ? "Who dares to cheat?" : title} note={note ?? "Nobody is in charge. Every phone checks for itself."}>
      <ul className="tally">
        {Object.entries(titles).map(([cheat, name]) => (
          <Row key={cheat} run={run} title={name} attempts={attempts.filter((attempt) => attempt.cheat === cheat)} />
        ))}
      </ul>
    </Figure>
  );
}
