// SPDX-License-Identifier: Apache-2.0
// Who is paid, and the receipt that payer and payee both see.
import { useEffect, useState, type ReactNode } from "react";
import { Money, Note } from "../parts";
import type { Acquaintance, Entry, Payee } from "../protocol";
import { ask } from "../wallet";
import { dayText, stateText } from "./entry";

export function Picture({ address }: { address: string }): ReactNode {
  const [svg, setSvg] = useState("");
  useEffect(() => void ask("picture", { address }).then(setSvg, () => setSvg("")), [address]);
  return <span className="picture">{svg && <img src={`data:image/svg+xml,${encodeURIComponent(svg)}`} alt="Picture of the address" />}</span>;
}

/** A claimed name is in quotes and in a dashed frame, which no name can imitate. */
export function Who({ payee: { address, claimedName }, known }: { payee: Payee; known?: Acquaintance }): ReactNode {
  const history = known?.wasPaid ? "✓ You have paid this address before." : "You have never paid this address.";
  return (
    <section className={`card who ${known?.name ? "known" : "claimed"}`} aria-label="Payee">
      <Picture address={address} />
      <div>
        <p>{known?.name ? <strong><Note text={known.name} /></strong> : claimedName ? <><Note text={`“${claimedName}”`} />, says the link</> : "No name"}</p>
        <p className="soft small">{known && history}</p>
        {known?.isNameTaken && <p className="small"><strong>You have paid this name at another address.</strong> Compare the picture with the payee's.</p>}
      </div>
    </section>
  );
}

/** It is green only when this phone has seen the payment in a block. The mark is the same for payer and payee. */
export function Receipt({ entry, children }: { entry: Entry; children?: ReactNode }): ReactNode {
  const isSafe = entry.weighedConfirmations > 0;
  return (
    <div className={`card receipt ${isSafe ? "safe" : ""}`}>
      {children}
      <p className="sum">
        {isSafe && "✓ "}
        <Money amount={entry.amount} />
      </p>
      <p className="when">
        {dayText(entry.time)} {new Date(1000 * entry.time).toLocaleTimeString("en-GB")}
      </p>
      <p>
        {stateText(entry)} · <span translate="no">#{entry.id.slice(0, 4)}</span>
      </p>
    </div>
  );
}
