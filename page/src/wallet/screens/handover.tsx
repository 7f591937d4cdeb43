// SPDX-License-Identifier: Apache-2.0
// Asks for consent to a forced handover (docs/signed.md).
import type { ReactNode } from "react";
import { Alert, Code, counted, Form, Page } from "../parts";
import type { View } from "../protocol";
import { ask } from "../wallet";
import { EntryCard } from "./entry";

export function Handover({ terms: { signers, undone }, view }: { terms: NonNullable<View["handover"]>; view: View }): ReactNode {
  return (
    <Page title="New signers?" corner={null}>
      <Alert>The old signers have not agreed to this, and anybody can make such a link. Accept it only if your club has announced these keys.</Alert>
      <ul className="stack" aria-label="New signers">
        {signers.map((key) => (
          <li key={key} className="card small">
            <Code text={key} />
          </li>
        ))}
      </ul>
      <p>{undone.length === 0 ? "It undoes none of your payments." : `It undoes ${counted(undone.length, "payment")} of yours, which the wallet then offers again:`}</p>
      {undone.map((entry) => (
        <EntryCard key={entry.id} entry={entry} view={view} />
      ))}
      <Form action="Accept the new signers" look="danger" submit={() => ask("accept", { undone: undone.length })} />
      <Form action="Not now" look="secondary" submit={() => ask("consider", { link: "" })} />
    </Page>
  );
}
