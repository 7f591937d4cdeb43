// SPDX-License-Identifier: Apache-2.0
// Shows news for a few seconds above whichever screen is open. It takes no room and no touch.
import { useCallback, useEffect, useRef, useState, type ReactNode } from "react";
import { plural, t } from "../../language/language";
import { rich, richPlural } from "../../language/rich";
import { amountText } from "../../moment";
import { ruleTitle } from "../rules";
import { useBackGuard } from "./browser";
import { Reporter, type News, type Turn } from "./news";
import { Name, Names, type ScreenProps } from "./parts";

const shownMilliseconds = 6000;
const shownMax = 3;

function onePayment(turn: Turn, isOut: boolean, values: { amount: string; name: ReactNode }): ReactNode {
  switch (turn) {
    case "sent":
      return rich("{name} pays you {amount} BZT. No block has it yet.", values);
    case "confirmed":
      if (isOut) return rich("Your payment of {amount} BZT to {name} is confirmed.", values);
      return rich("The payment of {amount} BZT from {name} is confirmed.", values);
    case "waitsAgain":
      if (isOut) return rich("Your payment of {amount} BZT to {name} has lost its block, and waits again.", values);
      return rich("The payment of {amount} BZT from {name} has lost its block, and waits again.", values);
    case "undone":
      if (isOut) return rich("Your payment of {amount} BZT to {name} is undone.", values);
      return rich("The payment of {amount} BZT from {name} is undone.", values);
  }
}

function severalPayments(turn: Turn, isOut: boolean, count: number, values: { amount: string }): string {
  switch (turn) {
    case "sent":
      return plural("{count} payment to you, of {amount} BZT, is on its way.", "{count} payments to you, of {amount} BZT together, are on their way.", count, values);
    case "confirmed":
      if (isOut)
        return plural("{count} payment by you, of {amount} BZT, is confirmed.", "{count} payments by you, of {amount} BZT together, are confirmed.", count, values);
      return plural("{count} payment to you, of {amount} BZT, is confirmed.", "{count} payments to you, of {amount} BZT together, are confirmed.", count, values);
    case "waitsAgain":
      if (isOut)
        return plural("{count} payment by you, of {amount} BZT, has lost its block, and waits again.", "{count} payments by you, of {amount} BZT together, have lost their blocks, and wait again.", count, values);
      return plural("{count} payment to you, of {amount} BZT, has lost its block, and waits again.", "{count} payments to you, of {amount} BZT together, have lost their blocks, and wait again.", count, values);
    case "undone":
      if (isOut)
        return plural("{count} payment by you, of {amount} BZT, is undone.", "{count} payments by you, of {amount} BZT together, are undone.", count, values);
      return plural("{count} payment to you, of {amount} BZT, is undone.", "{count} payments to you, of {amount} BZT together, are undone.", count, values);
  }
}

function paymentWords(props: ScreenProps, { turn, isOut, payments }: News & { kind: "payments" }): ReactNode {
  const amount = amountText(payments.reduce((total, payment) => total + payment.amount, 0));
  if (payments.length > 1) return severalPayments(turn, isOut, payments.length, { amount });
  return onePayment(turn, isOut, { amount, name: <Name {...props} seat={payments[0].other} /> });
}

function wordsOf(props: ScreenProps, news: Exclude<News, { kind: "back" }>): ReactNode {
  switch (news.kind) {
    case "found":
      return news.isSecret ? t("You found secret block {height} for your team!", { height: news.height }) : t("You found block {height}!", { height: news.height });
    case "stale":
      if (news.heights.length === 1) return t("Your block {height} lost the race. Its reward is gone.", { height: news.heights[0] });
      return plural("{count} of your blocks lost the race. Its reward is gone.", "{count} of your blocks lost the race. Their rewards are gone.", news.heights.length);
    case "payments":
      return paymentWords(props, news);
    case "stopped":
      return richPlural("{names} stopped your cheat. {rule}.", "{names} stopped your cheat. {rule}.", news.refusers.length, {
        names: <Names {...props} seats={news.refusers} />,
        rule: ruleTitle(news.rule),
      });
    case "decided":
      return t("A block has decided: in your chain only one of your two payments counts.");
    case "bank":
      if (news.gain > 0) return t("The bank says that you have {amount} BZT more.", { amount: amountText(news.gain) });
      return t("The bank says that you have {amount} BZT less.", { amount: amountText(-news.gain) });
  }
}

function lookOf(news: News): string {
  if (news.kind === "payments") return { sent: "first", confirmed: "payment", waitsAgain: "second", undone: "refused" }[news.turn];
  return { found: "payment", bank: "first", stale: "second", stopped: "refused", decided: "refused", back: "first" }[news.kind];
}

/** `screen` is missing until the class has started. */
export function Ticker({ screen, isReloaded }: { screen?: ScreenProps; isReloaded: boolean }): ReactNode {
  const reporter = useRef<Reporter>();
  const [shown, setShown] = useState<{ key: number; news: News }[]>([]);
  const count = useRef(0);
  const tell = useCallback((news: News) => {
    const key = (count.current += 1);
    setShown((before) => [...before.filter((each) => each.news.topic !== news.topic), { key, news }].slice(-shownMax));
    setTimeout(() => setShown((before) => before.filter((each) => each.key !== key)), shownMilliseconds);
  }, []);
  // News would hide the new task.
  useEffect(() => setShown([]), [screen?.status.task]);
  useEffect(() => {
    if (!screen) return;
    const facts = { ...screen.view, ledger: screen.ledger, status: screen.status };
    reporter.current ??= new Reporter(facts, isReloaded);
    reporter.current.next(facts, screen.self).forEach(tell);
  }, [screen, isReloaded, tell]);
  useBackGuard(useCallback(() => tell({ topic: "back", kind: "back" }), [tell]));
  return (
    <div className="news" role="log" aria-live="polite" aria-label={t("News")}>
      {shown.map(({ key, news }) => (
        <p key={key} className={lookOf(news)}>
          {news.kind === "back" ? t("Go back once more to leave the class.") : screen && wordsOf(screen, news)}
        </p>
      ))}
    </div>
  );
}
