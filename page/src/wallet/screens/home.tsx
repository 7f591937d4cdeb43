// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import type { Failure } from "../../protocol";
import { go } from "../navigation";
import { Alert, failureText, Link, Money, Page } from "../parts";
import { entriesStep, type View } from "../protocol";
import { ask } from "../wallet";
import { EntryCard } from "./entry";
import { hasScanner } from "./scan";
import { Problems, State, Unlock } from "./state";

function Balance({ view: { balance } }: { view: View }): ReactNode {
  return (
    <section aria-label="Balance" aria-live="polite">
      <p className="balance">
        <Money amount={balance.own} /> <span className="unit">BZT</span>
      </p>
      {balance.incoming && (
        <p className="soft">
          and <Money amount={balance.incoming} /> on its way to you, says the server
        </p>
      )}
      {balance.immature && (
        <p className="soft">
          and <Money amount={balance.immature} /> of new money that cannot be spent yet
        </p>
      )}
    </section>
  );
}

function History({ view }: { view: View }): ReactNode {
  const { history, hasOlder, state } = view;
  if (history.length === 0) return state === "up_to_date" && <p className="card soft">No payments yet. Tap Receive, and show the code to whoever pays you.</p>;
  return (
    <>
      <ul className="stack" aria-label="Payments">
        {history.map((entry) => (
          <li key={entry.id}>
            <EntryCard entry={entry} view={view} />
          </li>
        ))}
      </ul>
      {hasOlder && <Link press={() => void ask("showEntries", { entries: history.length + entriesStep })}>Show older payments</Link>}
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
            Scan
          </button>
        )}
        <button type="button" className={hasScanner ? "" : "primary"} onClick={() => go({ name: "pay" })}>
          Pay
        </button>
        <button type="button" onClick={() => go({ name: "receive" })}>
          Receive
        </button>
      </div>
      <footer>
        <p className="soft small">Your keys are on this phone only.</p>
        <Link press={() => go({ name: "settings" })}>Settings</Link>
      </footer>
      <History view={view} />
    </Page>
  );
}
