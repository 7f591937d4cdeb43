// SPDX-License-Identifier: Apache-2.0
// The ways to cheat, each with what came of it.
import { useState, type ReactNode } from "react";
import type { PhoneAction, Cheat } from "#messages/class";
import { plural, t } from "../../language/language";
import { rich } from "../../language/rich";
import { ignoreRepeatedClick } from "../../single_click";
import { sentence, shareText } from "../../texts";
import { ruleTitle } from "../rules";
import { firstTaskOf } from "../tasks";
import { Classmate, Name, Names, nobody, useActing, type ScreenProps } from "./parts";
import { NewestPayment } from "./wallet";

function outcomeOf(props: ScreenProps, { name, verdicts, refusers, confirmations, waits, height }: Cheat): ReactNode {
  const [first, second] = confirmations;
  if (name === "team") return second > 0 ? t("Your phone follows the team's chain. Your payment is gone from it, and you have the coin again.") : "";
  if (name === "twice") {
    if (first > 0) return t("The first payment is in a block. The other can never be in this chain: the coin is spent.");
    if (second > 0) return t("The second payment is in a block. The other can never be in this chain: the coin is spent.");
    if (waits) return t("Both are sent. Each phone keeps the one that it hears of first. Only a block can decide, so somebody must mine.");
    return t("Neither counts: your phone has neither in its chain or its mempool.");
  }
  const sent = name === "forge" ? "" : t("Your block {height} is sent.", { height });
  if (verdicts.length === 0) return `${sent} ${t("Nobody has answered yet.")}`;
  return (
    <>
      {sent} {rich("Refused by {names}.", { names: <Names {...props} seats={refusers} /> })} {sentence(ruleTitle(verdicts[0]))}
    </>
  );
}

function Outcome(props: ScreenProps & { name: Cheat["name"] }): ReactNode {
  const { cheat } = props.view;
  return (
    <p role="status" className={props.name === "team" ? "verdict" : "impossible"}>
      {cheat?.name === props.name && outcomeOf(props, cheat)}
    </p>
  );
}

function CheatCard(props: ScreenProps & { title: string; text: string; action: PhoneAction & { kind: Cheat["name"] }; children?: ReactNode }): ReactNode {
  const [act, alert] = useActing(props);
  return (
    <details className="card" onClickCapture={ignoreRepeatedClick}>
      <summary>
        <b>{props.title}</b>
      </summary>
      <p className="soft small">{props.text}</p>
      {props.children}
      <button type="button" className="primary" aria-label={t("Try it: {cheat}", { cheat: props.title })} onClick={() => act(props.action)}>
        {t("Try it")}
      </button>
      {alert ?? <Outcome {...props} name={props.action.kind} />}
    </details>
  );
}

function TeamCard(props: ScreenProps): ReactNode {
  const { view, status, ledger, self } = props;
  const { team } = status;
  const [act, alert] = useActing(props);
  const button = (kind: "lead" | "follow" | "publish" | "leave", label: string): ReactNode => (
    <button type="button" className={kind === "leave" ? undefined : "primary"} onClick={() => act({ kind })}>
      {label}
    </button>
  );
  const isIn = view.secretHeight !== undefined;
  const leads = isIn && team?.leader === self;
  return (
    <section className="card">
      <h2>{t("Mine in secret with a team")}</h2>
      <p className="soft small">
        {team ? (
          <>
            {plural("The team has {count} member and {share} of the hash rate.", "The team has {count} members and {share} of the hash rate.", team.size, {
              share: shareText(team.share / 1000),
            })}{" "}
            {team.leader === self
              ? t("It mines a chain without a payment that you made.")
              : rich("It mines a chain without a payment that {name} made.", { name: <Name {...props} seat={team.leader} /> })}{" "}
            {t("A locked phone stays in the team, but does not mine.")}
          </>
        ) : (
          t("Pay somebody, and wait for a block. Then lead a team: it mines a chain in which you keep that coin.")
        )}
      </p>
      {isIn && (
        <p>
          {rich("Your team is at block <b>{secret}</b>, and the class at <b>{height}</b>.", { secret: view.secretHeight, height: ledger.height })}
        </p>
      )}
      <div className="buttons" onClickCapture={ignoreRepeatedClick}>
        {isIn && button("leave", leads ? t("Give up") : t("Leave the team"))}
        {leads && button("publish", t("Publish our chain"))}
        {!isIn && (team ? button("follow", t("Join the team")) : button("lead", t("Take my last payment back")))}
      </div>
      <NewestPayment {...props} />
      {leads && (view.secretHeight ?? 0) > ledger.height ? <p className="verdict">{t("You are ahead, and can publish.")}</p> : (alert ?? <Outcome {...props} name="team" />)}
    </section>
  );
}

export function CheatScreen(props: ScreenProps): ReactNode {
  const [to, setTo] = useState(nobody);
  const [also, setAlso] = useState(nobody);
  const [victim, setVictim] = useState(nobody);
  return (
    <>
      {props.status.task >= firstTaskOf.team && <TeamCard {...props} />}
      <CheatCard
        {...props}
        title={t("Spend a coin twice")}
        text={t("Pay the same 1 BZT to two classmates, or less if your coins are small. You really lose it to one.")}
        action={{ kind: "twice", to, also }}
      >
        <Classmate {...props} label={t("first to")} seat={to} choose={setTo} />
        <Classmate {...props} label={t("second to")} seat={also} choose={setAlso} />
      </CheatCard>
      <CheatCard {...props} title={t("Spend somebody's coin")} text={t("You do not have their key. Sign anyway.")} action={{ kind: "forge", to: victim }}>
        <Classmate {...props} label={t("coin of")} seat={victim} choose={setVictim} />
      </CheatCard>
      <CheatCard {...props} title={t("Give yourself 1,000 BZT")} text={t("Mine a block with this reward. For once your phone searches at full speed.")} action={{ kind: "inflate" }} />
      <CheatCard {...props} title={t("Change an old payment")} text={t("Add 100 BZT to the last payment in the chain, and offer that block to the others.")} action={{ kind: "tamper" }} />
    </>
  );
}
