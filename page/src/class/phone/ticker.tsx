// SPDX-License-Identifier: Apache-2.0
// Shows news for a few seconds above whichever screen is open. It takes no room and no touch.
import { useCallback, useEffect, useRef, useState, type ReactNode } from "react";
import { ruleOf } from "../../chain/rules";
import { amountText } from "../../moment";
import { useBackGuard } from "./browser";
import { Reporter, type News, type Turn } from "./news";
import { Name, Names, type ScreenProps } from "./parts";

const shownMilliseconds = 6000;
const shownMax = 3;

/** For one payment, and for several. */
const endings: Record<Turn, [string, string]> = {
  sent: ["is on its way.", "are on their way."],
  confirmed: ["is confirmed.", "are confirmed."],
  waitsAgain: ["has lost its block, and waits again.", "have lost their blocks, and wait again."],
  undone: ["is undone.", "are undone."],
};

function paymentWords(props: ScreenProps, { turn, isOut, payments }: News & { kind: "payments" }): ReactNode {
  const sum = `${amountText(payments.reduce((total, { amount }) => total + amount, 0))} BZT`;
  const [one, several] = endings[turn];
  if (payments.length > 1) return `${payments.length} payments ${isOut ? "by" : "to"} you, of ${sum} together, ${several}`;
  const other = <Name {...props} seat={payments[0].other} />;
  if (turn === "sent") return <>{other} pays you {sum}. No block has it yet.</>;
  return isOut ? <>Your payment of {sum} to {other} {one}</> : <>The payment of {sum} from {other} {one}</>;
}

function wordsOf(props: ScreenProps, news: Exclude<News, { kind: "back" }>): ReactNode {
  switch (news.kind) {
    case "found":
      return news.isSecret ? `You found secret block ${news.height} for your team!` : `You found block ${news.height}!`;
    case "stale":
      if (news.heights.length > 1) return `${news.heights.length} of your blocks lost the race. Their rewards are gone.`;
      return `Your block ${news.heights[0]} lost the race. Its reward is gone.`;
    case "payments":
      return paymentWords(props, news);
    case "stopped":
      return <><Names {...props} seats={news.refusers} /> stopped your cheat. {ruleOf(news.rule).title}.</>;
    case "decided":
      return "A block has decided: only one of your two payments counts.";
    case "bank":
      return `The bank says that you have ${amountText(Math.abs(news.gain))} BZT ${news.gain > 0 ? "more" : "less"}.`;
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
    <div className="news" role="log" aria-live="polite" aria-label="News">
      {shown.map(({ key, news }) => (
        <p key={key} className={lookOf(news)}>
          {news.kind === "back" ? "Go back once more to leave the class." : screen && wordsOf(screen, news)}
        </p>
      ))}
    </div>
  );
}
