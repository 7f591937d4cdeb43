// SPDX-License-Identifier: Apache-2.0
// Whether the wallet is up to date, and what is wrong.
import { useEffect, useState, type ReactNode } from "react";
import type { View } from "#messages/wallet";
import { locale, plural, t } from "../../language/language";
import { say } from "../../language/say";
import { Alert, failureText, Form, Password, sentence } from "../parts";
import { ask } from "../wallet";
import { EntryCard } from "./entry";

/** A wallet that lacks fewer blocks is done before a bar could be read. */
const blocksWorthABar = 100;

export function State({ view: { state } }: { view: View }): ReactNode {
  const [look, text] = {
    up_to_date: ["soft", t("✓ up to date")],
    unsure: ["impossible", t("not up to date")],
    catching_up: ["soft", t("catching up …")],
    scanning: ["soft", t("catching up …")],
  }[state];
  return (
    <p className={`state ${look}`} role="status">
      {text}
    </p>
  );
}

function Progress({ view: { state, progress } }: { view: View }): ReactNode {
  const { start, checked, scanned, target } = progress;
  if ((state !== "catching_up" && state !== "scanning") || target - scanned < blocksWorthABar) return null;
  const [task, done] =
    checked < target
      ? [t("Checking the chain: block {checked} of {target}.", progress), checked]
      : [t("Looking for your payments: block {scanned} of {target}.", progress), scanned];
  return (
    <label className="card">
      {task} {t("Until that is done, money may be missing here.")}
      <progress max={target - start} value={Math.max(0, done - start)} />
    </label>
  );
}

function Failures({ view }: { view: View }): ReactNode {
  if (view.failures.length === 0) return null;
  return (
    <section className="warning">
      <Form action={t("Got it")} look="secondary" submit={() => ask("acknowledgeFailures", { ids: view.failures.map(({ id }) => id) })}>
        <p role="alert">{plural("{count} payment has failed. Its payee got nothing by it.", "{count} payments have failed. Their payees got nothing by them.", view.failures.length)}</p>
        {view.failures.map((entry) => (
          <EntryCard key={entry.id} entry={entry} view={view} />
        ))}
      </Form>
    </section>
  );
}

/** These concern only money that comes in. */
const ofReceiving = ["cheap_confirmations", "undone", "old_gap_limit", "ignores_crumbs"];

/** A server that is off is no news while another keeps the wallet up to date, except in the list of servers. */
export function Problems({ view, isPaying = false, ofAllServers = false }: { view: View; isPaying?: boolean; ofAllServers?: boolean }): ReactNode {
  const hidden = [...(isPaying ? ofReceiving : []), ...(view.state === "up_to_date" && !ofAllServers ? ["silent"] : [])];
  const problems = view.problems.filter(({ kind }) => !hidden.includes(kind));
  return (
    <>
      <Progress view={view} />
      {!isPaying && <Failures view={view} />}
      {[...new Set(problems.map(({ text, phrase }) => (locale() === "en" ? text : say(phrase))))].map((text) => (
        <Alert key={text}>{sentence(text)}</Alert>
      ))}
      {view.proof && !isPaying && (
        <a className="button" download="conflict.bzc" href={`data:application/octet-stream,${view.proof.replace(/../g, "%$&")}`}>
          {t("Save the proof")}
        </a>
      )}
    </>
  );
}

/** Gives the warning if a link is from signers that the wallet does not follow. A new block may end it, by a handover. */
export function useLinkWarning(link: string, view: View): string {
  const [warning, setWarning] = useState("");
  // Each request brings a new view, so that must not be the cause of the next.
  const news = [view.state, view.progress.checked, ...view.servers.map(({ isSynced }) => isSynced)].join();
  useEffect(() => {
    if (link) ask("checkLink", { link }).then((found) => setWarning(found ? failureText(found) : ""), () => undefined);
  }, [link, news]);
  return warning;
}

/** Lets a wallet that has used up its keys derive more. */
export function Unlock({ view }: { view: View }): ReactNode {
  if (!view.problems.some(({ kind }) => kind === "lacks_keys" || kind === "old_gap_limit")) return null;
  return (
    <Form action={t("Unlock")} submit={(typed) => ask("unlock", { password: typed("password") })}>
      <Password />
    </Form>
  );
}
