// SPDX-License-Identifier: Apache-2.0
// What the wallet's screens are made of.
import { useEffect, useRef, useState, type FormEvent, type InputHTMLAttributes, type ReactNode } from "react";
import type { Failure } from "#messages/run";
import { ProgramError } from "../channel/channel";
import { localAmount, locale, t } from "../language/language";
import { rich } from "../language/rich";
import { translated } from "../language/say";
import { useUnit } from "../unit";
import { go, home } from "./navigation";
import { useIsStalled } from "./wallet";

export const capitalised = (text: string): string => text.replace(/^[¿¡]?./u, (first) => first.toLocaleUpperCase(locale()));

/** Makes a sentence of the module's words, which have no capital and no full stop. */
export function sentence(text: string): string {
  const begun = /^https?:/.test(text) ? text : capitalised(text);
  return /\p{Sentence_Terminal}$/u.test(text) ? begun : t("{sentence}.", { sentence: begun });
}

export function failureText(failure: Failure): string {
  const { what, advice } = translated(failure);
  return sentence(advice ? t("{what}; {advice}", { what, advice }) : what);
}

export const errorText = (error: unknown): string => (error instanceof ProgramError ? failureText(error.failure) : String(error));
export const refusal = (what: string, advice: string): ProgramError => new ProgramError({ what, advice });

interface PageProps {
  title: string;
  corner?: ReactNode;
  isWide?: boolean;
  hasSheet?: boolean;
  children: ReactNode;
}

/** A screen. Its heading takes the focus, so that a screen reader tells of the change. If it `hasSheet`, only that is printed. */
export function Page({ title, corner = <ToHome />, isWide = false, hasSheet = false, children }: PageProps): ReactNode {
  const heading = useRef<HTMLHeadingElement>(null);
  const isStalled = useIsStalled();
  useEffect(() => {
    heading.current?.focus();
    scrollTo(0, 0);
  }, [title]);
  return (
    <main className={`wallet${isWide ? " wide" : ""}${hasSheet ? " has-sheet" : ""}`}>
      <header>
        <h1 ref={heading} tabIndex={-1}>
          {title}
        </h1>
        {corner}
      </header>
      {isStalled && (
        <div className="stall">
          <Alert>
            {t("The wallet waits for the browser's storage. Close the other tabs with this wallet, or restart the browser. A payment that you have begun may still be made, so do not pay in another way.")}
          </Alert>
        </div>
      )}
      {children}
    </main>
  );
}

function ToHome(): ReactNode {
  return <Link press={() => go(home)}>{t("Close")}</Link>;
}

export function Link({ press, children }: { press: () => void; children: ReactNode }): ReactNode {
  return (
    <button type="button" className="plain link" onClick={press}>
      {children}
    </button>
  );
}

export function Alert({ children }: { children: ReactNode }): ReactNode {
  return (
    <p className="warning" role="alert">
      {children}
    </p>
  );
}

/** Decimals after the second are small, so that "22.4999934" is read at a glance. */
export function Money({ amount }: { amount: string }): ReactNode {
  const text = localAmount(amount);
  const end = text.search(/[.,]/) + 3;
  return (
    <span className="money" translate="no">
      {text.slice(0, end)}
      {text.length > end && <small>{text.slice(end)}</small>}
    </span>
  );
}

/** Text that somebody else may have written. It cannot turn the direction of the text around it. */
export const Note = ({ text }: { text: string }): ReactNode => <bdi translate="no">{text}</bdi>;

export const Quoted = ({ text }: { text: string }): ReactNode => <Note text={t("“{text}”", { text })} />;

export const Code = ({ text }: { text: string }): ReactNode => <code translate="no">{text}</code>;

/** Writes a code in groups of four, for a person to type or compare. */
export const grouped = (code: string): string => code.replace(/.{4}(?=.)/g, "$& ");

/** Keeps a phone's keyboard from changing or learning what is typed. */
export const verbatim = { autoCapitalize: "none", autoComplete: "off", autoCorrect: "off", spellCheck: false } as const;

export function Field({ label, ...input }: { label: string } & InputHTMLAttributes<HTMLInputElement>): ReactNode {
  return (
    <label>
      {label}
      <input autoComplete="off" {...input} />
    </label>
  );
}

export const Password = (): ReactNode => <Field label={t("Password")} name="password" type="password" autoComplete="current-password" required />;

/** Gives the text of a form's field. */
export type Typed = (name: string) => string;

interface FormProps {
  action: string;
  look?: "primary" | "secondary" | "danger";
  submit: (typed: Typed) => Promise<unknown>;
  children?: ReactNode;
}

/** Fields and their button. It is sent once at a time, and shows why it was refused. */
export function Form({ action, look = "primary", submit, children }: FormProps): ReactNode {
  const [error, setError] = useState("");
  const [isBusy, setBusy] = useState(false);
  // A second tap may come before the state has changed.
  const isSent = useRef(false);
  const mark = (isOn: boolean): void => setBusy((isSent.current = isOn));
  const send = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    if (isSent.current) return;
    const data = new FormData(event.currentTarget);
    mark(true);
    setError("");
    submit((name) => (data.get(name) as string | null) ?? "")
      .catch((refused: unknown) => setError(errorText(refused)))
      .finally(() => mark(false));
  };
  return (
    <form onSubmit={send} onInput={() => setError("")}>
      {children}
      {error && <Alert>{error}</Alert>}
      <button className={look} aria-disabled={isBusy}>
        {isBusy ? t("One moment …") : action}
      </button>
    </form>
  );
}

/** A text with a button that copies it. Without TLS a page has no navigator.clipboard, but it can copy what is selected. */
export function Copyable({ label, action, text }: { label: string; action: string; text: string }): ReactNode {
  const field = useRef<HTMLInputElement>(null);
  const [outcome, setOutcome] = useState("");
  const copy = async (): Promise<void> => {
    field.current?.focus();
    field.current?.setSelectionRange(0, text.length);
    const isCopied = document.execCommand("copy") || (await Promise.resolve().then(() => navigator.clipboard.writeText(text)).then(() => true, () => false));
    setOutcome(isCopied ? t("Copied.") : t("It is selected; copy it with the browser's menu."));
  };
  return (
    <div className="copyable">
      <label>
        {label}
        <input ref={field} value={text} readOnly />
      </label>
      <button type="button" aria-label={action} onClick={() => void copy()}>
        {t("Copy")}
      </button>
      <p className="soft small" role="status">
        {outcome}
      </p>
    </div>
  );
}

export function saveFile(name: string, text: string, type: string): void {
  Object.assign(document.createElement("a"), { href: URL.createObjectURL(new Blob([text], { type })), download: name }).click();
}

/** Says who must be trusted for this page. */
export function Trust(): ReactNode {
  const { isOwnUnit } = useUnit();
  return (
    <p className="soft small">
      {rich("This page comes from {server}. The owner of that server sees your addresses, and could change the page to take your money.", {
        server: <Code text={location.host} />,
      })}{" "}
      {!isSecureContext && t("The connection has no TLS, so others on this network could, too.")} {t("Keep only pocket money here.")}{" "}
      {isOwnUnit && t("Your wallet has one lasting address: anybody whom you pay can see your balance and all your purchases.")}
    </p>
  );
}
