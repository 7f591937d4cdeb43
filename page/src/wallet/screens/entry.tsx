// SPDX-License-Identifier: Apache-2.0
// A payment of the history, which opens to what this phone has checked.
import type { ReactNode } from "react";
import { Code, counted, Form, Money, Note } from "../parts";
import type { Entry, View } from "../protocol";
import { ask } from "../wallet";

export function dayText(seconds: number): string {
  const [time, now] = [new Date(1000 * seconds), new Date()];
  if (time.toDateString() === now.toDateString()) return "today";
  return time.toLocaleDateString("en-GB", { day: "numeric", month: "short", year: time.getFullYear() === now.getFullYear() ? undefined : "numeric" });
}

export const timeText = (seconds: number): string => `${dayText(seconds)} ${new Date(1000 * seconds).toLocaleTimeString("en-GB", { hour: "2-digit", minute: "2-digit" })}`;

export function stateText({ status, isDelivered, isUndone, isFinal, confirmations, weighedConfirmations }: Entry): string {
  if (isFinal) return "final";
  const weight = weighedConfirmations < Math.min(confirmations, 6) ? `, counted as ${weighedConfirmations}` : "";
  if (status === "confirmed") return `${counted(confirmations, "confirmation")}${weight}`;
  if (isUndone) return "undone, but it may come back";
  if (status === "waiting") return isDelivered ? "not in a block yet" : "no server reports it now";
  return status === "lost" ? "not paid: it cannot be confirmed" : "not paid: given up";
}

function titleOf({ name, note, isReward, isOutgoing, address }: Entry): ReactNode {
  if (name || note) return <Note text={[name, note].filter(Boolean).join(": ")} />;
  if (isOutgoing) return address ? "Payment" : "Payment to yourself";
  return isReward ? "New money" : "Received";
}

function Checks({ height, isFinal, view }: { height: number; isFinal: boolean; view: View }): ReactNode {
  const { start, checked } = view.progress;
  const synced = view.servers.filter(({ isSynced }) => isSynced).length;
  const headers = start === 0 ? `all ${counted(checked, "header")}` : `${counted(checked - start, "header")} since block ${start.toLocaleString("en")}`;
  return (
    <>
      <p>This phone has checked:</p>
      <ul className="checks">
        <li>the payment is in block {height.toLocaleString("en")}</li>
        <li>{isFinal ? "the signers have signed the chain with that block" : `the work of ${headers}`}</li>
        {synced > 1 && <li>{synced} servers report the same chain</li>}
      </ul>
      {synced < 2 && !isFinal && <p>{synced === 1 ? "Only one server reports this chain." : "No server reports this chain now."}</p>}
    </>
  );
}

function Unconfirmed({ entry: { id, status, isOutgoing, isDelivered, canAbandon } }: { entry: Entry }): ReactNode {
  if (status === "lost") return <p>Another payment has spent its coins, or the chain has taken them back.</p>;
  if (status === "abandoned" && !isOutgoing) return <p>The wallet no longer offers it. It still counts if it is confirmed.</p>;
  if (status === "abandoned") {
    return (
      <p>
        A server that has got it could still have it confirmed. If you pay the same amount to the same address again, only one of the two can count, unless
        this one spent money that the chain has taken back from you.
      </p>
    );
  }
  if (isDelivered && !canAbandon) return <p>That it is on its way is only the server's word. It counts when this phone has seen it in a block.</p>;
  if (!isOutgoing) {
    return (
      <Form action="Give it up" look="secondary" submit={() => ask("abandon", { id })}>
        <p>The wallet offers it to its servers again. It counts when this phone has seen it in a block of the chain, so make no new request for it.</p>
      </Form>
    );
  }
  return (
    <Form action="Give it up" look="secondary" submit={() => ask("abandon", { id })}>
      <p>The wallet offers it to its servers for two weeks, whenever this page is open. A server that does not answer may have it already.</p>
      <p>Giving it up frees its money, but cannot stop a server that has it. So do not pay in another way instead.</p>
    </Form>
  );
}

export function EntryCard({ entry, view, isOpen }: { entry: Entry; view: View; isOpen?: boolean }): ReactNode {
  const { status, isOutgoing, amount, fee, address, height, id } = entry;
  return (
    <details className={`card entry ${status}`} open={isOpen}>
      <summary>
        <strong>{titleOf(entry)}</strong>
        <span className="amount">
          {isOutgoing ? "−" : "+"}
          <Money amount={amount} />
        </span>
        <span className="soft small">{status === "confirmed" && `${timeText(entry.time)} · `}{stateText(entry)}{status === "confirmed" && ` · #${id.slice(0, 4)}`}</span>
      </summary>
      <div className="soft small">
        {status === "confirmed" && height !== null ? <Checks height={height} isFinal={entry.isFinal} view={view} /> : <Unconfirmed entry={entry} />}
        {fee && <p>Fee: {fee} BZT</p>}
        {address && (
          <p>
            {isOutgoing ? "To" : "To your address"} <Code text={address} />
          </p>
        )}
        <p>
          Payment <Code text={id} />
        </p>
      </div>
    </details>
  );
}
