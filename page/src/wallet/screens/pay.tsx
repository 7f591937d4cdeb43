// SPDX-License-Identifier: Apache-2.0
// Paying: the order, then payee, amount and fee, then the password unless it is within the limit.
import { useEffect, useRef, useState, type ReactNode } from "react";
import type { Entry, Order, Paid, Payee, Quote, View } from "#messages/wallet";
import { localAmount, t } from "../../language/language";
import { rich } from "../../language/rich";
import { useUnit } from "../../unit";
import { AmountField, amountIn } from "../amount_field";
import { go, home, orderOf, replace, screenOf } from "../navigation";
import { Alert, capitalised, Code, errorText, Field, Form, Link, Money, Note, Page, Password, verbatim, type Typed } from "../parts";
import { isPending } from "../requests";
import { ask } from "../wallet";
import { ClubBill, useClubPayee } from "./club_bill";
import { EntryCard, subjectOf, When, wordsOf } from "./entry";
import { Picture, Receipt, Who } from "./payee";
import { screenOfSecret } from "./scan";
import { Problems, useLinkWarning } from "./state";
import { Forgotten } from "./words";

export function Pay({ payee, view }: { payee?: Payee; view: View }): ReactNode {
  const { unit, isOwnUnit } = useUnit();
  const [{ amount, note }, setTyped] = useState({ amount: localAmount(payee?.amount ?? ""), note: payee?.note ?? "" });
  // Text that is no link yet is refused when the form is sent.
  const fillFrom = (text: string): void =>
    void ask("payee", { text }).then(
      (read) => setTyped((typed) => ({ amount: localAmount(read.amount) || typed.amount, note: read.note || typed.note })),
      () => undefined,
    );
  const next = async (typed: Typed): Promise<void> => {
    const text = typed("to") || (payee?.address ?? "");
    const secret = screenOfSecret(text);
    if (secret) return replace(secret);
    const read = await ask("payee", { text });
    const { kind, claimedName, epoch } = !read.kind && !read.epoch && read.address === payee?.address ? payee : read;
    const wanted = { address: read.address, amount: (await amountIn(typed)) || read.amount, note: typed("note") || read.note, kind, claimedName, epoch };
    await ask("quote", orderOf(wanted));
    replace({ name: "pay", payee: wanted });
    go(screenOf(wanted));
  };
  const own = <Money amount={view.balance.own} />;
  const isToTreasurer = payee !== undefined && payee.address === view.club?.treasurer;
  const isHandIn = isToTreasurer && view.club?.role === "bar";
  return (
    <Page title={isHandIn ? t("Hand in the takings") : t("Pay")}>
      {!payee && <p>{t("Scan the payee's code with this phone's camera, or paste a link or an address here.")}</p>}
      <Problems view={view} isPaying />
      <Form action={t("Continue")} submit={next}>
        {isToTreasurer ? (
          <Who payee={payee} isTreasurer />
        ) : (
          <Field label={t("Link or address")} name="to" defaultValue={payee?.address} onChange={({ target }) => fillFrom(target.value)} required {...verbatim} />
        )}
        <AmountField label={t("Amount in {unit}", { unit })} text={amount} change={(text) => setTyped({ amount: text, note })} />
        <Field label={t("Note (optional)")} name="note" value={note} onChange={({ target }) => setTyped({ amount, note: target.value })} />
        <p className="soft small">
          {isOwnUnit ? rich("You have {amount} {unit}.", { amount: own, unit }) : rich("You have {amount} BZT. You will see the fee before you pay.", { amount: own })}{" "}
          {isHandIn && t("The sales of the last hour should stay here, for refunds.")}
        </p>
      </Form>
      <Link press={() => void ask("payable", {}).then((all) => setTyped({ amount: localAmount(all), note }))}>{t("All that I have")}</Link>
    </Page>
  );
}

function Bill({ order: { address, amount, note }, quote, hasAddress = true }: { order: Order; quote: Quote | null; hasAddress?: boolean }): ReactNode {
  const { unit, isOwnUnit } = useUnit();
  return (
    <dl className="card bill">
      <dt>{t("Amount")}</dt>
      <dd className="lead">
        {quote ? <Money amount={quote.amount} /> : localAmount(amount)} <span className="unit">{unit}</span>
      </dd>
      {hasAddress && (
        <>
          <dt>{quote?.isOwn ? t("To yourself") : t("To")}</dt>
          <dd className="small">
            <Code text={address} />
          </dd>
        </>
      )}
      {note && (
        <>
          <dt>{t("Note, which proves nothing of the payee")}</dt>
          <dd>
            <Note text={note} />
          </dd>
        </>
      )}
      {quote && !isOwnUnit && (
        <>
          <dt>{t("Fee")}</dt>
          <dd>
            {t("{fee} BZT, so {total} BZT in all", { fee: localAmount(quote.fee), total: localAmount(quote.total) })}
          </dd>
        </>
      )}
    </dl>
  );
}

/** It shows no receipt, which the payee could take for that of a new payment. */
function PaidEarlier({ order, entry, view }: { order: Order; entry: Entry; view: View }): ReactNode {
  const { unit } = useUnit();
  const isOnce = order.kind === "once";
  return (
    <Page title={t("Pay again?")}>
      <p className="warning">
        {t("Nothing was paid now.")}{" "}
        {isPending(entry) ? pendingText() : rich("You have paid {amount} {unit} to this address before, {time}.", { unit, amount: localAmount(entry.amount), time: <When seconds={entry.time} /> })}{" "}
        {isOnce && t("The payee has asked for one payment only.")}
      </p>
      <Bill order={order} quote={null} />
      <Problems view={view} isPaying />
      <button type="button" className={isOnce ? "secondary" : "primary"} onClick={() => replace({ name: "confirm", order: orderOf(order, true) })}>
        {t("Pay the same once more")}
      </button>
      <Link press={() => replace({ name: "pay", payee: { ...order, amount: "", kind: "" } })}>{t("Pay another amount")}</Link>
    </Page>
  );
}

function Done({ order, outcome: { paid, by }, view, warning, isOfClub }: { order: Order; outcome: Paid; view: View; warning: string; isOfClub: boolean }): ReactNode {
  const entry = view.history.find(({ id }) => id === paid.id) ?? paid;
  const hasFailed = entry.state === "failed" || entry.state === "abandoned";
  const titleIfFinal = by === "call" ? t("Paid") : t("Already paid");
  // The advice about a silent server would distract from the only one that counts here.
  const problems = view.problems.filter(({ kind }) => kind !== "silent");
  if (by === "other" && !hasFailed) return <PaidEarlier order={order} entry={entry} view={view} />;
  return (
    <Page title={entry.state === "final" ? titleIfFinal : capitalised(wordsOf(entry.state))}>
      {by === "order" && entry.state === "final" && <p>{rich("This wallet made this payment {time}, and has not made it again.", { time: <When seconds={entry.time} /> })}</p>}
      {warning && <Alert>{warning}</Alert>}
      <Problems view={{ ...view, problems }} isPaying />
      {by === "call" && !hasFailed && (
        <Receipt entry={entry}>
          <p className="who">
            {!isOfClub && <Picture address={order.address} />}
            <Note text={isOfClub ? subjectOf(entry) : entry.name} />
          </p>
        </Receipt>
      )}
      {isPending(entry) && <p role="status">{rich("<b>Do not pay again</b>, not even in cash. The wallet keeps trying while this page is open, and whenever you open it again.")}</p>}
      <EntryCard entry={entry} view={view} isOpen={isPending(entry) ? entry.state === "not_sent" && !isOfClub : by !== "call" || hasFailed} />
      <button type="button" className="primary" onClick={() => replace(home)}>
        {t("Done")}
      </button>
      {order.kind === "standing" && entry.state === "final" && (
        <button type="button" onClick={() => replace({ name: "confirm", order: orderOf(order) })}>
          {t("The same again")}
        </button>
      )}
    </Page>
  );
}

/**
 * Gives the quote of an order, or why there is none; null at first. A fee that is shown stays until `renew`. Another sum replaces
 * it, and so does the news that another tab has paid.
 */
function useQuote(order: Order, view: View): { quote: Quote | Paid | string | null; quoted: Order; renew: () => void } {
  const [shown, show] = useState<{ quote: Quote | Paid | string | null; quoted: Order; number: number }>({ quote: null, quoted: order, number: 0 });
  const asked = useRef(0);
  const news = [view.state, view.club && view.progress.checked, view.balance.own, view.history[0]?.id, view.history[0]?.status, order.quantity].join();
  const request = (isWanted: boolean, number = (asked.current += 1)): void =>
    void ask("quote", order)
      .catch(errorText)
      .then((next) =>
        show((last) => {
          const { quote, quoted } = last;
          const isNews = quote === null || typeof quote === "string" || quoted !== order || (typeof next !== "string" && ("paid" in next || ("amount" in quote && quote.amount !== next.amount)));
          return number > last.number && (isWanted || isNews) ? { quote: next, quoted: order, number } : last;
        }),
      );
  // eslint-disable-next-line react-hooks/exhaustive-deps -- each order has a component of its own
  useEffect(() => request(false), [news]);
  // The club's register may become readable again without any news.
  useEffect(() => {
    const timer = view.club && typeof shown.quote === "string" ? setTimeout(() => request(false), 3000) : undefined;
    return () => clearTimeout(timer);
    // eslint-disable-next-line react-hooks/exhaustive-deps -- as above
  }, [shown]);
  return { ...shown, renew: () => request(true) };
}

const pendingText = (): string => t("Your last payment for this is not final yet, and may still arrive. Pay only if you want another.");

/** A guest who buys the same drink again needs no warning, unless her last payment is pending. */
function Earlier({ entry, order, isOfClub }: { entry: Entry; order: Order; isOfClub: boolean }): ReactNode {
  const [openedAt] = useState(() => Date.now() / 1000);
  const [time, isOld] = [<When key="time" seconds={entry.time} />, openedAt > entry.time + 120];
  if (isPending(entry)) return <p className="warning">{pendingText()}</p>;
  if (isOfClub) return order.kind === "standing" && !isOld && <p className="soft small">{rich("You last bought this {time}.", { time })}</p>;
  return <p className={order.kind === "standing" && isOld ? "soft small" : "warning"}>{rich("You have paid this amount to this address before, {time}.", { time })}</p>;
}

export function Confirm({ order, view, limit }: { order: Order; view: View; limit: string }): ReactNode {
  const { unit, isOwnUnit } = useUnit();
  // It is asked for before the quote, so it is there before the button that pays.
  const warning = useLinkWarning(order.epoch && `#epoch=${order.epoch}`, view);
  const club = useClubPayee(order, view);
  const { quote, quoted, renew } = useQuote(order, view);
  const [outcome, setOutcome] = useState<Paid | null>(null);
  const [isPaying, setPaying] = useState(false);
  const [wasOfClub, setWasOfClub] = useState(false);
  const known = typeof quote === "string" ? null : quote;
  const done = { order, view, warning, isOfClub: wasOfClub };
  if (outcome) return <Done outcome={outcome} {...done} />;
  if (known && "paid" in known) return isPaying ? null : <Done outcome={known} {...done} />;
  if (club === undefined || (typeof club === "string" && quote === null)) return <Page title={t("Pay")}><Problems view={view} isPaying /><p className="soft">{t("One moment …")}</p></Page>;
  if (typeof club === "string") return <Page title={t("Not paid")}><Alert>{club}</Alert></Page>;
  const pay = async ({ fee, feeRate, total }: Quote, password: string): Promise<void> => {
    setPaying(true);
    setWasOfClub(club !== null);
    try {
      setOutcome(await ask("pay", { ...quoted, fee, feeRate, total, password }));
    } catch (error) {
      renew();
      throw error;
    } finally {
      setPaying(false);
    }
  };
  const isTreasurer = order.address === view.club?.treasurer;
  // Until the quote for a new quantity is there, the button has no sum, and pays nothing.
  const isQuoted = quoted.quantity === order.quantity;
  return (
    <Page title={club ? club.bar || view.name : t("Check this payment")}>
      {warning && <Alert>{warning}</Alert>}
      {club && view.club?.role === "bar" && <Alert>{t("You pay with the bar's card, from its takings.")}</Alert>}
      {club && <ClubBill payee={club} order={order} amount={known?.amount ?? order.amount} club={view.name} />}
      {!club && <Who payee={order} known={known?.payee} isTreasurer={isTreasurer} />}
      {!club && <Bill order={order} quote={known} hasAddress={!isTreasurer} />}
      {!club && order.kind === "once" && <p className="soft small">{t("Only the payee can see whether somebody else has paid this request, or whether it is withdrawn. If it is old, ask first.")}</p>}
      <Problems view={view} isPaying />
      {known?.earlier && <Earlier entry={known.earlier} order={order} isOfClub={club !== null} />}
      {quote === null && !isOwnUnit && <p className="soft">{t("The wallet asks for the fee …")}</p>}
      {typeof quote === "string" && <Alert>{quote}</Alert>}
      {known && (
        <>
          <Form action={isQuoted ? t("Pay {amount} {unit}", { unit, amount: localAmount(known.amount) }) : t("One moment …")} submit={async (typed) => isQuoted && pay(known, typed("password"))}>
            {known.needsPassword && limit && <p className="soft small">{t("This exceeds your limit of {limit} {unit} in 24 hours.", { unit, limit: localAmount(limit) })}</p>}
            {known.needsPassword && <Password />}
          </Form>
          <p className="soft small">{club ? rich("You have {amount} {unit}.", { amount: <Money amount={view.balance.own} />, unit }) : t("A payment cannot be taken back.")}</p>
          {known.needsPassword && <Forgotten />}
        </>
      )}
    </Page>
  );
}
