// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import { localAmount, t } from "../../language/language";
import { rich } from "../../language/rich";
import type { Failure } from "../../protocol";
import { useUnit } from "../../unit";
import { go } from "../navigation";
import { Alert, Code, failureText, Form, Link, Money, Page } from "../parts";
import { entriesStep, type View } from "../protocol";
import { ask } from "../wallet";
import { EntryCard } from "./entry";
import { hasScanner } from "./scan";
import { Problems, State, Unlock } from "./state";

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

function History({ view }: { view: View }): ReactNode {
  const { history, entries, hasOlder, unlistedCrumbs, state } = view;
  if (history.length === 0) return state === "up_to_date" && <p className="card soft">{t("No payments yet. Tap Receive, and show the code to the payer.")}</p>;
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

export function Home({ view, storageFailure }: { view: View; storageFailure: Failure | null }): ReactNode {
  return (
    <Page title={view.name} corner={<State view={view} />}>
      <Balance view={view} />
      {storageFailure && <Alert>{failureText(storageFailure)}</Alert>}
      <Problems view={view} />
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
      <NewServers view={view} />
      <footer>
        <p className="soft small">{t("Your keys are on this phone only.")}</p>
        <Link press={() => go({ name: "settings" })}>{t("Settings")}</Link>
      </footer>
      <History view={view} />
    </Page>
  );
}
