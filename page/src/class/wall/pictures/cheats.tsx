// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import { plural, t } from "../../../language/language";
import { rich, richPlural } from "../../../language/rich";
import type { Run } from "../../../moment";
import { ruleTitle } from "../../rules";
import { tally } from "../facts/chains";
import { attemptsOf, contestsIn, type Attempt, type Contest } from "../facts/cheats";
import { Figure, Name, Names, Paid, type PictureProps } from "./parts";

const titles: Record<Attempt["cheat"], string> = {
  twice: t("Spend a coin twice"),
  forge: t("Spend somebody's coin"),
  inflate: t("Give yourself 1,000 BZT"),
  tamper: t("Change an old payment"),
};

/** Names the rule that has stopped most of these cheats. */
function RuleVerdict({ attempts }: { attempts: Attempt[] }): ReactNode {
  const commonest = tally(attempts.flatMap(({ rule }) => rule ?? [])).at(0);
  if (!commonest) return <p className="soft">{t("Nobody has refused it yet")}</p>;
  return <p className="impossible">{plural("{count} stopped: {rule}", "{count} stopped: {rule}", commonest[1], { rule: ruleTitle(commonest[0]) })}</p>;
}

const countAt = (contests: Contest[], wanted: Contest["stage"]): number => contests.filter(({ stage }) => stage === wanted).length;

function BlockVerdict({ contests }: { contests: Contest[] }): ReactNode {
  const [open, decided] = [countAt(contests, "open"), countAt(contests, "decided")];
  if (open + decided === 0) return <p className="soft">{t("Nobody here has these payments")}</p>;
  return (
    <div>
      {open > 0 && <p>{plural("{count} undecided", "{count} undecided", open)}</p>}
      {decided > 0 && <p className="impossible">{plural("{count} stopped by a block", "{count} stopped by a block", decided)}</p>}
    </div>
  );
}

/** One kind of cheat: how often, and by whom lately. The children say what came of it. */
function Row({ run, title, attempts, children }: { run: Run; title: string; attempts: Attempt[]; children: ReactNode }): ReactNode {
  return (
    <li>
      <b className="count">{attempts.length}</b>
      <p>
        <b>{title}</b>
        <span className="who">
          <Names run={run} students={attempts.map(({ who }) => who).reverse()} />
        </span>
      </p>
      {attempts.length > 0 ? children : <p className="soft">{t("Nobody has tried it")}</p>}
    </li>
  );
}

function Camps({ run, contest }: { run: Run; contest: Contest }): ReactNode {
  return (
    <ul className="camps" aria-label={t("The two payments of one coin")}>
      {contest.camps.map(({ payment, students }, index) => {
        const hasLost = contest.stage === "decided" && !run.blocks[contest.block].payments.includes(payment);
        return (
          <li key={payment} className={hasLost ? "lost" : `${index === 0 ? "first" : "second"} tinted`}>
            <b>
              <Paid run={run} payment={payment} />
            </b>
            <span>{students.length > 0 ? rich("held by {names}", { names: <Names run={run} students={students} /> }) : t("held by nobody")}</span>
          </li>
        );
      })}
    </ul>
  );
}

function noteOf(run: Run, contest: Contest | undefined, refused: Attempt | undefined): ReactNode {
  if (contest?.stage === "open") return t("Each payment is valid by itself. Only a block that all follow can decide.");
  if (contest?.stage === "decided") return t("Block {height} has decided: only one of the two payments counts.", { height: run.blocks[contest.block].height });
  if (!refused) return t("Nobody is in charge. Every phone checks for itself.");
  return richPlural("Newest: {names} stopped {name}.", "Newest: {names} stopped {name}.", refused.refusers.length, {
    names: <Names run={run} students={refused.refusers} />,
    name: <Name run={run} who={refused.who} />,
  });
}

/** The fourth task: a tally of all cheats, and the camps of a double spend that is open or is the newest cheat. */
export function CheatsPicture(props: PictureProps): ReactNode {
  const { run } = props;
  const attempts = attemptsOf(run);
  const contests = attempts.filter(({ cheat }) => cheat === "twice").map(contestsIn(props));
  const shown = contests.findLast(({ stage }) => stage === "open") ?? (attempts.at(-1)?.cheat === "twice" ? contests.at(-1) : undefined);
  const stopped = attempts.filter(({ rule }) => rule !== null).length + countAt(contests, "decided");
  const cheaters = new Set(attempts.map(({ who }) => who)).size;
  const title = plural("{count} student tried {cheats}: {stopped} stopped", "{count} students tried {cheats}: {stopped} stopped", cheaters, {
    cheats: plural("{count} cheat", "{count} cheats", attempts.length),
    stopped,
  });
  return (
    <Figure title={attempts.length === 0 ? t("Who dares to cheat?") : title} note={noteOf(run, shown, attempts.findLast(({ refusers }) => refusers.length > 0))}>
      <ul className="tally">
        {Object.entries(titles).map(([cheat, name]) => {
          const ofKind = attempts.filter((attempt) => attempt.cheat === cheat);
          return (
            <Row key={cheat} run={run} title={name} attempts={ofKind}>
              {cheat === "twice" ? <BlockVerdict contests={contests} /> : <RuleVerdict attempts={ofKind} />}
            </Row>
          );
        })}
      </ul>
      {shown && <Camps run={run} contest={shown} />}
    </Figure>
  );
}
