// SPDX-License-Identifier: Apache-2.0
// A payment of the history, which opens to what this phone has checked.
import type { ReactNode } from "react";
import type { Entry, PaymentState, View } from "#messages/wallet";
import { localAmount, locale, plural, t } from "../../language/language";
import { rich } from "../../language/rich";
import { Code, Form, Money, Note } from "../parts";
import { ask } from "../wallet";

/** "today 14:05" or "3 May 14:05". */
export function When({ seconds, timeStyle = "short" }: { seconds: number; timeStyle?: "short" | "medium" }): ReactNode {
  const [date, now] = [new Date(1000 * seconds), new Date()];
  const tag = locale() === "en" ? "en-GB" : locale();
  const time = date.toLocaleTimeString(tag, { timeStyle });
  if (date.toDateString() === now.toDateString()) return <time dateTime={date.toISOString()}>{t("today {time}", { time })}</time>;
  const day = date.toLocaleDateString(tag, { day: "numeric", month: "short", year: date.getFullYear() === now.getFullYear() ? undefined : "numeric" });
  return <time dateTime={date.toISOString()}>{t("{day} {time}", { day, time })}</time>;
}

/** The beginning of a payment's id. */
export const Mark = ({ id }: { id: string }): ReactNode => <span translate="no">#{id.slice(0, 4)}</span>;

function confirmationsText(count: number, weight: number): string {
  if (weight >= Math.min(count, 6)) return plural("{count} confirmation", "{count} confirmations", count);
  return plural("{count} confirmation, counted as {weight}", "{count} confirmations, counted as {weight}", count, { weight });
}

/** All screens call a state by these words. */
export const wordsOf = (state: PaymentState): string => ({ not_sent: t("not sent yet"), on_its_way: t("on its way"), final: t("final"), failed: t("failed"), abandoned: t("abandoned, but it may still count") })[state];

/** With miners no payment is final for good, so it has its confirmations instead. */
export function stateText({ state, status, isUndone, isFinal, confirmations, weighedConfirmations }: Entry): string {
  if (status === "confirmed" && !isFinal) return confirmationsText(confirmations, weighedConfirmations);
  return isUndone && status !== "abandoned" ? t("undone, but it may come back") : wordsOf(state);
}

/** "Dues, May". The desk calls all dues so in English. */
export const duesText = (title: string, run: string): string => [new Map([["Dues", t("Dues")], ["Charge", t("Charge")], ["Opening balance", t("Opening balance")]]).get(title) ?? title, run].filter(Boolean).join(", ");

/** "2 × Beer". */
export const goodsText = ({ quantity, note }: Entry): string => (quantity > 1 && note ? `${quantity} × ${note}` : note);

export function subjectOf(entry: Entry): string {
  const { purpose, name, note } = entry;
  if (purpose === "dues") return duesText(name, note);
  if (purpose === "move") return entry.isOutgoing ? t("To the new card") : t("From the former card");
  return { "": [name, goodsText(entry)].filter(Boolean).join(": "), topUp: t("Top-up"), cashOut: t("Cash out"), fromClub: note || t("From the club"), takings: note || t("Takings") }[purpose];
}

function titleOf(entry: Entry): ReactNode {
  const { isReward, isVoucher, isRefund, isOutgoing, address } = entry;
  const subject = subjectOf(entry);
  if (isRefund) return subject ? rich("Refund for {purchase}", { purchase: <Note text={subject} /> }) : t("Refund");
  if (isVoucher) return t("Voucher");
  if (subject) return <Note text={subject} />;
  if (isOutgoing) return address ? t("Payment") : t("Payment to yourself");
  return isReward ? t("New money") : t("Received");
}

function workText({ start, checked }: View["progress"]): string {
  if (start === 0) return plural("the work of {count} header", "the work of all {count} headers", checked);
  return plural("the work of {count} header since block {start}", "the work of {count} headers since block {start}", checked - start, { start });
}

function Checks({ height, isFinal, view }: { height: number; isFinal: boolean; view: View }): ReactNode {
  const synced = view.servers.filter(({ isSynced }) => isSynced).length;
  return (
    <>
      <p>{t("This phone has checked:")}</p>
      <ul className="checks">
        <li>{t("the payment is in block {height}", { height })}</li>
        <li>{isFinal ? t("the signers have signed the chain with that block") : workText(view.progress)}</li>
        {synced > 1 && <li>{plural("{count} server reports the same chain", "{count} servers report the same chain", synced)}</li>}
      </ul>
      {synced < 2 && !isFinal && <p>{synced === 1 ? t("Only one server reports this chain.") : t("No server reports this chain now.")}</p>}
    </>
  );
}

function Unconfirmed({ entry: { id, state, isOutgoing, canAbandon } }: { entry: Entry }): ReactNode {
  if (state === "failed") return <p>{t("Another payment has spent its coins, or the chain has taken them back.")}</p>;
  if (state === "abandoned" && !isOutgoing) return <p>{t("The wallet no longer offers it. It still counts if it is confirmed.")}</p>;
  if (state === "abandoned") {
    return (
      <p>
        {t("A server that has got it could still have it confirmed. If you pay the same amount to the same address again, only one of the two can count, unless this one spent money that the chain has taken back from you.")}
      </p>
    );
  }
  if (state === "on_its_way" && !canAbandon) return <p>{t("Only the server says that it is on its way. It counts when this phone has seen it in a block.")}</p>;
  if (!canAbandon) return <p>{t("The wallet offers it as soon as a server answers. Only then can you abandon it.")}</p>;
  if (!isOutgoing) {
    return (
      <Form action={t("Abandon it")} look="secondary" submit={() => ask("abandon", { id })}>
        <p>{t("The wallet offers it to its servers again. It counts when this phone has seen it in a block of the chain, so make no new request for it.")}</p>
      </Form>
    );
  }
  return (
    <Form action={t("Abandon it")} look="secondary" submit={() => ask("abandon", { id })}>
      <p>{t("The wallet offers it to its servers for two weeks, whenever this page is open. A server that does not answer may have it already.")}</p>
      <p>{t("Giving it up frees its money, but cannot stop a server that has it. So do not pay in another way instead.")}</p>
    </Form>
  );
}

export function EntryCard({ entry, view, isOpen }: { entry: Entry; view: View; isOpen?: boolean }): ReactNode {
  const { status, isOutgoing, amount, fee, address, height, id } = entry;
  const payee = { address: <Code text={address} /> };
  return (
    <details className={`card entry ${status}`} open={isOpen}>
      <summary>
        <strong>{titleOf(entry)}</strong>
        <span className="amount">
          {isOutgoing ? "−" : "+"}
          <Money amount={amount} />
        </span>
        <span className={`small ${entry.state === "failed" ? "impossible" : "soft"}`}>
          {status === "confirmed" ? <><When seconds={entry.time} /> · {stateText(entry)} · <Mark id={id} /></> : stateText(entry)}
        </span>
      </summary>
      <div className="soft small">
        {status === "confirmed" && height !== null ? <Checks height={height} isFinal={entry.isFinal} view={view} /> : <Unconfirmed entry={entry} />}
        {fee && <p>{t("Fee: {fee} BZT", { fee: localAmount(fee) })}</p>}
        {address && <p>{isOutgoing ? rich("To {address}", payee) : rich("To your address {address}", payee)}</p>}
        <p>{rich("Payment {id}", { id: <Code text={id} /> })}</p>
      </div>
    </details>
  );
}
