// SPDX-License-Identifier: Apache-2.0
// The sales of all standing codes, their totals, and refunds.
import { useEffect, useState, type ReactNode } from "react";
import type { Sale, View } from "#messages/wallet";
import { localAmount, plural, t } from "../../language/language";
import { richPlural } from "../../language/rich";
import { useUnit } from "../../unit";
import { Alert, Form, Link, Money, Note, Page, Password, type Typed } from "../parts";
import { entriesStep } from "../requests";
import { ask } from "../wallet";
import { goodsText, Mark, stateText, When, wordsOf } from "./entry";
import { Receipt } from "./payee";
import { Problems } from "./state";

const keyOf = ({ id, output }: Sale): string => `${id}:${output}`;

function flawOf({ refund, isForeign, isOutdated, isShort, price }: Sale): string {
  if (refund) return refund === "final" ? t("refunded") : t("refund: {state}", { state: wordsOf(refund) });
  if (isForeign) return t("not a code of this till: check the amount");
  if (isOutdated) return t("an old sign: check the amount");
  return isShort ? t("too little: the price is {price}", { price: localAmount(price) }) : "";
}

function Refund({ sale: { id, output, amount } }: { sale: Sale }): ReactNode {
  const [isAsked, setAsked] = useState(false);
  const [needsPassword, setNeedsPassword] = useState(false);
  const refund = async (typed: Typed): Promise<void> => setNeedsPassword((await ask("refund", { id, output, password: typed("password") })).needsPassword);
  // A stray tap in the list must not give money away.
  if (!isAsked) return <Form action={t("Give it back")} look="secondary" submit={() => Promise.resolve(setAsked(true))} />;
  return (
    <div className="asked">
      <Form action={t("Yes, give {amount} back", { amount: localAmount(amount) })} submit={refund}>
        <Link press={() => setAsked(false)}>{t("No, go back")}</Link>
        {needsPassword && <Password />}
      </Form>
    </div>
  );
}

function SaleCard({ sale }: { sale: Sale }): ReactNode {
  const isSafe = sale.state === "final" && !flawOf(sale);
  return (
    <li className={`card sale ${sale.refund === "final" ? "refunded" : ""}`}>
      <strong>{sale.note ? <Note text={goodsText(sale)} /> : t("Sale")}</strong>
      <span className={`amount ${isSafe ? "safe" : ""}`}>
        {isSafe && "✓ "}
        <Money amount={sale.amount} />
      </span>
      <span className="soft small">
        <When seconds={sale.time} /> · {stateText(sale)} · <Mark id={sale.id} />
      </span>
      {flawOf(sale) && <strong className="flaw small">{flawOf(sale)}</strong>}
      {sale.canRefund && <Refund sale={sale} />}
    </li>
  );
}

/** The newest sale flashes when it comes. */
function Newest({ sale, isNews }: { sale: Sale; isNews: boolean }): ReactNode {
  useEffect(() => {
    if (isNews && "vibrate" in navigator && navigator.userActivation?.hasBeenActive) navigator.vibrate(200);
  }, [isNews]);
  const remarks = [sale.note && <Note key="note" text={goodsText(sale)} />, flawOf(sale) && <span key="flaw">{flawOf(sale)}</span>].filter(Boolean);
  return (
    <Receipt entry={sale} isWrong={flawOf(sale) !== ""}>
      {remarks}
    </Receipt>
  );
}

/** Its children stand before the list, which may be long. */
export function Till({ view: { till, entries }, children }: { view: View; children?: ReactNode }): ReactNode {
  const { sales, hour, zone, today, yesterday, clockErrorMinutes } = till;
  const { unit } = useUnit();
  const newest = sales.at(0);
  const [before] = useState(sales.map(keyOf));
  const isNews = newest !== undefined && !before.includes(keyOf(newest));
  const totalOf = (sum: string): Record<string, ReactNode> => ({ hour, zone: <Note text={zone} />, unit, amount: <Money amount={sum} /> });
  return (
    <>
      <section className={`stack till ${isNews ? "news" : ""}`} aria-live="polite">
        {newest?.isFresh && <Newest key={keyOf(newest)} sale={newest} isNews={isNews} />}
        <p>
          {richPlural("Since {hour}:00 ({zone}): <b>{amount} {unit}</b> in {count} payment", "Since {hour}:00 ({zone}): <b>{amount} {unit}</b> in {count} payments", today.count, totalOf(today.sum))}
        </p>
        {yesterday.count > 0 && (
          <p className="soft">
            {richPlural("Yesterday: {amount} {unit} in {count} payment", "Yesterday: {amount} {unit} in {count} payments", yesterday.count, totalOf(yesterday.sum))}
          </p>
        )}
      </section>
      {clockErrorMinutes > 0 && (
        <Alert>
          {plural(
            "The clocks of this phone and of a signer's machine differ by {count} minute. No sale is lost. Set the wrong clock.",
            "The clocks of this phone and of a signer's machine differ by {count} minutes. No sale is lost. Set the wrong clock.",
            clockErrorMinutes,
          )}
        </Alert>
      )}
      {children}
      <ul className="stack" aria-label={t("Sales")}>
        {sales.map((sale) => (
          <SaleCard key={keyOf(sale)} sale={sale} />
        ))}
      </ul>
      {sales.length === entries && <Link press={() => void ask("showEntries", { entries: entries + entriesStep })}>{t("Show older payments")}</Link>}
    </>
  );
}

export function TillPage({ view }: { view: View }): ReactNode {
  return (
    <Page title={t("Till")}>
      <Problems view={view} />
      <Till view={view} />
    </Page>
  );
}
