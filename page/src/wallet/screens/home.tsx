// SPDX-License-Identifier: Apache-2.0
import { useState, type ReactNode } from "react";
import type { Failure } from "#messages/run";
import type { Club, View } from "#messages/wallet";
import { localAmount, t } from "../../language/language";
import { rich } from "../../language/rich";
import { useUnit } from "../../unit";
import { go, screenOf } from "../navigation";
import { Alert, Code, failureText, Form, Link, Money, Note, Page } from "../parts";
import { entriesStep, isPending, type Opened } from "../requests";
import { ask } from "../wallet";
import { MoneyOnFormerCards, PocketMoney, Replaced } from "./card";
import { duesText, EntryCard } from "./entry";
import { hasScanner } from "./scan";
import { Problems, State, Unlock } from "./state";
import { Till } from "./till";

function Balance({ view: { balance } }: { view: View }): ReactNode {
  const { unit } = useUnit();
  return (
    <section aria-label={t("Balance")} aria-live="polite">
      <p className="balance">
        <Money amount={balance.own} /> <span className="unit">{unit}</span>
      </p>
      {balance.incoming && (
        <p className="soft">
          {rich("and {amount} on its way to you, says the server", { amount: <Money amount={balance.incoming} /> })}
        </p>
      )}
      {balance.immature && (
        <p className="soft">
          {rich("and {amount} of new money that cannot be spent yet", { amount: <Money amount={balance.immature} /> })}
        </p>
      )}
    </section>
  );
}

function NewServers({ view: { newServers } }: { view: View }): ReactNode {
  if (newServers.length === 0) return null;
  return (
    <section className="card stack">
      <p>{t("The wallet now also uses these servers of the signers, so that it works while one is off. Each learns your addresses. You can remove them in Settings.")}</p>
      <ul>
        {newServers.map((url) => (
          <li key={url} className="small">
            <Code text={url} />
          </li>
        ))}
      </ul>
      <Form action={t("Got it")} look="secondary" submit={() => ask("acknowledgeServers", {})} />
    </section>
  );
}

function History({ view, isCard }: { view: View; isCard: boolean }): ReactNode {
  const { history, entries, hasOlder, unlistedCrumbs, state } = view;
  const advice = isCard ? t("No payments yet. The treasurer tops up your card for cash.") : t("No payments yet. Tap Receive, and show the code to the payer.");
  if (history.length === 0) return state === "up_to_date" && <p className="card soft">{advice}</p>;
  return (
    <>
      <ul className="stack" aria-label={t("Payments")}>
        {history.map((entry) => (
          <li key={entry.id}>
            <EntryCard entry={entry} view={view} />
          </li>
        ))}
      </ul>
      {unlistedCrumbs > 0 && (
        <p className="soft small">{t("Further payments in pieces below {amount} BZT are not listed here. The statement has them.", { amount: localAmount("0.001") })}</p>
      )}
      {hasOlder && <Link press={() => void ask("showEntries", { entries: entries + entriesStep })}>{t("Show older payments")}</Link>}
    </>
  );
}

/** The books are behind for a moment after each block. The last list stays meanwhile; paying asks the books again. */
function Dues({ view }: { view: View }): ReactNode {
  const { unit } = useUnit();
  const [dues, setDues] = useState(view.club?.dues ?? []);
  if (view.club?.dues && view.club.dues !== dues) setDues(view.club.dues);
  if (dues.length === 0) return null;
  return (
    <ul className="stack" aria-label={t("What you owe")}>
      {dues.map(({ address, amount, note, run }) => (
        <li key={address} className="card due">
          <p>{rich("You owe <b>{amount} {unit}</b>: {dues}", { amount: <Money amount={amount} />, unit, dues: <Note text={duesText(note, run)} /> })}</p>
          <button type="button" className="primary" onClick={() => go(screenOf({ address, amount, note: "", kind: "once", claimedName: "", epoch: "" }))}>
            {t("Pay these dues")}
          </button>
        </li>
      ))}
    </ul>
  );
}

function HandIn({ view, club: { treasurer } }: { view: View; club: Club }): ReactNode {
  return (
    <button type="button" onClick={() => go({ name: "pay", payee: { address: treasurer, amount: view.till.spare, note: "", kind: "", claimedName: "", epoch: "" } })}>
      {t("Hand in the takings")}
    </button>
  );
}

function BarHome({ view, club, children }: { view: View; club: Club; children: ReactNode }): ReactNode {
  const { unit } = useUnit();
  return (
    <Page title={club.bar || t("Till")} corner={<State view={view} />}>
      {children}
      {view.history.map((entry) => entry.isOutgoing && isPending(entry) && !entry.isRefund && <EntryCard key={entry.id} entry={entry} view={view} />)}
      <Till view={view}>
        <p>{rich("The bar has <b>{amount} {unit}</b>.", { amount: <Money amount={view.balance.own} />, unit })}</p>
        <HandIn view={view} club={club} />
        <footer>
          <Link press={() => go({ name: "receive" })}>{t("Receive")}</Link>
          <Link press={() => go({ name: "settings" })}>{t("Settings")}</Link>
        </footer>
      </Till>
      <p className="soft small">{t("Serve a drink when this phone shows its green tick.")}</p>
    </Page>
  );
}

export function Home({ view, opened, isCard, storageFailure }: { view: View; opened: Opened; isCard: boolean; storageFailure: Failure | null }): ReactNode {
  const notices = (
    <>
      {storageFailure && <Alert>{failureText(storageFailure)}</Alert>}
      <Problems view={view} />
      {view.club?.former && <Replaced former={view.club.former} view={view} opened={opened} isCard={isCard} />}
      {view.club?.hasFormer && <MoneyOnFormerCards address={view.club.address} opened={opened} />}
    </>
  );
  if (isCard && view.club?.role === "bar") return <BarHome view={view} club={view.club}>{notices}</BarHome>;
  return (
    <Page title={view.name} corner={<State view={view} />}>
      <Balance view={view} />
      {notices}
      <Dues view={view} />
      <Unlock view={view} />
      <div className="pair">
        {hasScanner && (
          <button type="button" className="primary" onClick={() => go({ name: "scan" })}>
            {t("Scan")}
          </button>
        )}
        <button type="button" className={hasScanner ? "" : "primary"} onClick={() => go({ name: "pay" })}>
          {t("Pay")}
        </button>
        <button type="button" onClick={() => go({ name: "receive" })}>
          {t("Receive")}
        </button>
      </div>
      {view.till.sales.length > 0 && (
        <button type="button" onClick={() => go({ name: "till" })}>
          {t("Till")}
        </button>
      )}
      {view.club?.role === "bar" && <HandIn view={view} club={view.club} />}
      <NewServers view={view} />
      <footer>
        {isCard ? <PocketMoney /> : <p className="soft small">{t("Your keys are on this phone only.")}</p>}
        <Link press={() => go({ name: "settings" })}>{t("Settings")}</Link>
      </footer>
      <History view={view} isCard={isCard} />
    </Page>
  );
}
