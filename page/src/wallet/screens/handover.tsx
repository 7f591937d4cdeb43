// SPDX-License-Identifier: Apache-2.0
// Asks for consent to a forced handover (docs/signed.md).
import type { ReactNode } from "react";
import type { View } from "#messages/wallet";
import { plural, t } from "../../language/language";
import { LanguageMenu } from "../../language/menu";
import { recall, remember } from "../../storage";
import { Alert, Code, Form, Page } from "../parts";
import { ask } from "../wallet";
import { EntryCard } from "./entry";

const storageKey = "bezant-wallet-handover";

/** Lets the wallet offer the handover that a link names, also after a reload. The tab keeps no secret of a voucher for that. */
export function consider(link: string): Promise<null> {
  const fields = link.match(/[#&](network|epoch|to)=\w*/g) ?? [];
  remember("sessionStorage", storageKey, link.includes("epoch=") ? `${link.split("#")[0]}#${fields.join("").slice(1)}` : "");
  return ask("consider", { link });
}

export const consideredLink = (): string => recall("sessionStorage", storageKey) ?? "";

function undoneText(count: number): string {
  if (count === 0) return t("It undoes none of your payments.");
  return plural(
    "It undoes {count} payment of yours, which the wallet then offers again:",
    "It undoes {count} payments of yours, which the wallet then offers again:",
    count,
  );
}

export function Handover({ terms: { signers, undone }, view }: { terms: NonNullable<View["handover"]>; view: View }): ReactNode {
  return (
    <Page title={t("New signers?")} corner={null}>
      <Alert>{t("The old signers have not agreed to this, and anybody can make such a link. Accept it only if your club has announced these keys.")}</Alert>
      <ul className="stack" aria-label={t("New signers")}>
        {signers.map((key) => (
          <li key={key} className="card small">
            <Code text={key} />
          </li>
        ))}
      </ul>
      <p>{undoneText(undone.length)}</p>
      {undone.map((entry) => (
        <EntryCard key={entry.id} entry={entry} view={view} />
      ))}
      {undone.length > 0 && <p>{t("A payment that stays undone must be paid anew.")}</p>}
      <Form action={t("Accept the new signers")} look="danger" submit={() => ask("accept", { undone: undone.length }).then(() => remember("sessionStorage", storageKey, ""))} />
      <Form action={t("Not now")} look="secondary" submit={() => consider("")} />
      <LanguageMenu />
    </Page>
  );
}
