// SPDX-License-Identifier: Apache-2.0
// What the screens of a phone share.
import { useEffect, useState, type ReactNode } from "react";
import type { PhoneAction, Ledger, PhoneView, Seat, Status } from "#messages/class";
import type { Failure } from "#messages/run";
import { plural, t } from "../../language/language";
import { folded } from "../../texts";
import { failureText, listOf } from "../wording";

export interface ScreenProps {
  view: PhoneView;
  ledger: Ledger;
  status: Status;
  self: Seat;
  /** Gives the reason if the phone cannot do it. */
  act: (action: PhoneAction) => Failure | null;
}

/** The forms in which the page's language addresses the student, with commas between them. The room refuses only the name "you". */
const pronouns = folded(t("you, yourself")).split(/\s*[,、]\s*/);

/**
 * A name is isolated, so one that is written from right to left does not move the amounts beside it. A name such as "Du" gets
 * the beginning of its key, so that it does not read as the phone's owner.
 */
export function Name({ view, seat }: ScreenProps & { seat: Seat | null }): ReactNode {
  const student = seat === null ? undefined : view.students.at(seat);
  if (!student) return t("a stranger");
  const { name, key } = student;
  return <bdi>{pronouns.includes(folded(name)) ? t("“{name}” ({key})", { name, key: key.slice(0, 4) }) : name}</bdi>;
}

/** "Ann, Ben and Cleo". */
export function Names(props: ScreenProps & { seats: Seat[] }): ReactNode {
  return listOf(props.seats.map((seat) => <Name key={seat} {...props} seat={seat} />));
}

export const paymentsText = (count: number): string => (count === 0 ? t("no payments") : plural("{count} payment", "{count} payments", count));

/** A reason does not hold for long in a class. */
const failureMilliseconds = 12_000;

/** Gives a function that acts and says whether that worked, and an element that says why not. */
export function useActing({ act }: ScreenProps): [(action: PhoneAction) => boolean, ReactNode] {
  const [failure, setFailure] = useState<Failure | null>(null);
  useEffect(() => {
    const timer = setTimeout(() => setFailure(null), failureMilliseconds);
    return () => clearTimeout(timer);
  }, [failure]);
  const attempt = (action: PhoneAction): boolean => {
    const outcome = act(action);
    setFailure(outcome);
    return outcome === null;
  };
  const alert = failure && (
    <p key={failure.what} ref={bringIntoView} role="alert" className="impossible">
      {failureText(failure)}
    </p>
  );
  return [attempt, alert];
}

/** The bar of tabs covers the foot of the screen. */
function bringIntoView(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: "center" });
}

export const nobody = -1;

/** An option can have no <bdi>. This mark keeps the digits after a name in their place. */
const leftToRight = "\u200e";

/** Names can look alike. Keys cannot, so each name has the beginning of its key. */
export function Classmate(props: ScreenProps & { label: string; seat: Seat; choose: (seat: Seat) => void }): ReactNode {
  const others = props.view.students.flatMap((student, seat) => (seat === props.self || student.isRemoved ? [] : [{ ...student, seat }]));
  return (
    <label className="field">
      <span>{props.label}</span>
      <select value={props.seat} onChange={(event) => props.choose(Number(event.target.value))}>
        <option value={nobody}>{t("choose …")}</option>
        {others
          .sort((one, other) => one.name.localeCompare(other.name))
          .map(({ seat, name, key }) => (
            <option key={seat} value={seat} translate="no">
              {`${name} · ${leftToRight}${key.slice(0, 4)}`}
            </option>
          ))}
      </select>
    </label>
  );
}

export function AmountField({ label, text, change }: { label: string; text: string; change: (text: string) => void }): ReactNode {
  return (
    <label className="field">
      <span>{label}</span>
      <input inputMode="decimal" autoComplete="off" value={text} onChange={(event) => change(event.target.value)} />
    </label>
  );
}

/** The beginning of a hash, with its leading zeros marked. */
export function Hash({ hash }: { hash: string }): ReactNode {
  const shown = hash.slice(0, 10);
  const zeros = shown.length - shown.replace(/^0+/, "").length;
  return (
    <code>
      {zeros > 0 && <mark>{shown.slice(0, zeros)}</mark>}
      {shown.slice(zeros)}…
    </code>
  );
}

export function Line({ left, className, children }: { left: ReactNode; className?: string; children: ReactNode }): ReactNode {
  return (
    <li className={className}>
      <span>{left}</span>
      <span>{children}</span>
    </li>
  );
}
