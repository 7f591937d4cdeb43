// SPDX-License-Identifier: Apache-2.0
// Who is paid, and the receipt that payer and payee both see.
import { useEffect, useState, type ReactNode } from "react";
import type { Acquaintance, Entry, Payee } from "#messages/wallet";
import { t } from "../../language/language";
import { rich } from "../../language/rich";
import { Money, Note, Quoted } from "../parts";
import { ask } from "../wallet";
import { Mark, stateText, When } from "./entry";

export function Picture({ address }: { address: string }): ReactNode {
  const [svg, setSvg] = useState("");
  useEffect(() => void ask("picture", { address }).then(setSvg, () => setSvg("")), [address]);
  return <span className="picture">{svg && <img src={`data:image/svg+xml,${encodeURIComponent(svg)}`} alt={t("Picture of the address")} />}</span>;
}

/** A claimed name is in quotes and in a dashed frame, which no name can imitate. */
export function Who({ payee: { address, claimedName }, known, isTreasurer }: { payee: Payee; known?: Acquaintance; isTreasurer: boolean }): ReactNode {
  if (isTreasurer) return <p className="card who known">✓ {t("The club's treasurer")}</p>;
  const claim = claimedName ? rich("{name}, says the link", { name: <Quoted text={claimedName} /> }) : t("No name");
  const history = known?.wasPaid ? t("✓ You have paid this address before.") : t("You have never paid this address.");
  return (
    <section className={`card who ${known?.name ? "known" : "claimed"}`} aria-label={t("Payee")}>
      <Picture address={address} />
      <div>
        <p>{known?.name ? <strong><Note text={known.name} /></strong> : claim}</p>
        <p className="soft small">{known && history}</p>
        {known?.isNameTaken && <p className="small">{rich("<b>This wallet knows that name at another address.</b> Compare the picture with the payee's.")}</p>}
      </div>
    </section>
  );
}

/** It is green only when the payment is final, and nothing is wrong with it. The mark is the same for payer and payee. */
export function Receipt({ entry, isWrong = false, children }: { entry: Entry; isWrong?: boolean; children?: ReactNode }): ReactNode {
  const isSafe = entry.state === "final" && !isWrong;
  return (
    <div className={`card receipt ${isSafe ? "safe" : ""} ${isWrong ? "wrong" : ""}`}>
      {children}
      <p className="sum">
        {isSafe && "✓ "}
        <Money amount={entry.amount} />
      </p>
      <p className="when">
        <When seconds={entry.time} timeStyle="medium" />
      </p>
      <p>
        {stateText(entry)} · <Mark id={entry.id} />
      </p>
    </div>
  );
}
