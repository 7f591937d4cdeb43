// SPDX-License-Identifier: Apache-2.0
// What the desk's screens are made of.
import { useEffect, useState, type ReactNode } from "react";
import type { Desk, DeskOrder, DeskRow, Member } from "#messages/desk";
import type { View } from "#messages/wallet";
import { t } from "../../language/language";
import { go, newKey, type Screen } from "../navigation";
import { errorText, Field, refusal, verbatim } from "../parts";
import { Camera, hasScanner, screenOfSecret } from "../screens/scan";

export interface DeskProps {
  desk: Desk;
  view: View;
}

/** Gives the newest answer, or else why there is none; null at first. It asks again for each new `cause`. */
export function useAnswer<Answer>(ask: () => Promise<Answer>, cause: string): Answer | string | null {
  const [answer, setAnswer] = useState<Answer | string | null>(null);
  useEffect(() => {
    let isWanted = true;
    void ask().catch(errorText).then((next) => isWanted && setAnswer(next));
    return () => void (isWanted = false);
    // eslint-disable-next-line react-hooks/exhaustive-deps -- `cause` says when the question is another one
  }, [cause]);
  return answer;
}

export { newsOf } from "./news";

export function Go({ to, look = "", children }: { to: Screen; look?: string; children: ReactNode }): ReactNode {
  return (
    <button type="button" className={look} onClick={() => go(to)}>
      {children}
    </button>
  );
}

/** Leads to the screen that says what an order will do. */
export function Order({ order, look = "", children }: { order: Omit<DeskOrder, "key">; look?: string; children: ReactNode }): ReactNode {
  return (
    <button type="button" className={look} onClick={() => go({ name: "order", order: { ...order, key: newKey() } })}>
      {children}
    </button>
  );
}

export const memberOf = ({ members }: Desk, id: string | undefined): Member | undefined => members.find((each) => each.id === id);

export const byName = (members: Member[]): Member[] => [...members].sort((one, other) => one.name.localeCompare(other.name));

export function partyText({ party, member }: DeskRow, desk: Desk): string {
  const name = memberOf(desk, member)?.name ?? "";
  return { member: name, oldCard: t("{name}, former card", { name }), bar: t("The bar"), treasurer: t("Another treasurer"), unknown: t("Somebody who is no member"), none: "" }[party];
}

/** Refuses a secret, so that it does not reach the browser's history. */
export function publicCode(text: string): string {
  if (screenOfSecret(text)) throw refusal(t("this is a secret code, which the desk must not get"), t("use the public code"));
  return text;
}

/** A field for a code that is typed, pasted or scanned. */
export function CodeField({ label, code = "" }: { label: string; code?: string }): ReactNode {
  const [text, setText] = useState(code);
  const [isScanning, setScanning] = useState(false);
  const read = (scanned: string): Promise<() => void> => Promise.resolve(scanned).then(publicCode).then(() => () => (setText(scanned), setScanning(false)));
  return (
    <>
      <Field label={label} name="code" value={text} onChange={({ target }) => setText(target.value)} required {...verbatim} />
      {isScanning && <Camera read={read} />}
      {hasScanner && !isScanning && !text && (
        <button type="button" onClick={() => setScanning(true)}>
          {t("Scan the code")}
        </button>
      )}
    </>
  );
}

/** A label and a figure. */
export function Figure({ label, children }: { label: string; children: ReactNode }): ReactNode {
  return (
    <div className="card">
      <dt className="soft small">{label}</dt>
      <dd className="lead">{children}</dd>
    </div>
  );
}
