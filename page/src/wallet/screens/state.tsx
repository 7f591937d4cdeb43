// SPDX-License-Identifier: Apache-2.0
// Whether the wallet is up to date, and what is wrong.
import type { ReactNode } from "react";
import { Alert, Form, Password, sentence } from "../parts";
import type { View } from "../protocol";
import { ask } from "../wallet";

/** A wallet that lacks fewer blocks is done before a bar could be read. */
const blocksWorthABar = 100;

export function State({ view: { state } }: { view: View }): ReactNode {
  const [look, text] = { up_to_date: ["soft", "✓ up to date"], unsure: ["impossible", "not up to date"], catching_up: ["soft", "catching up …"], scanning: ["soft", "catching up …"] }[state];
  return (
    <p className={`state ${look}`} role="status">
      {text}
    </p>
  );
}

function Progress({ view: { state, progress } }: { view: View }): ReactNode {
  const { start, checked, scanned, target } = progress;
  if ((state !== "catching_up" && state !== "scanning") || target - scanned < blocksWorthABar) return null;
  const [task, done] = checked < target ? ["Checking the chain", checked] : ["Looking for your payments", scanned];
  return (
    <label className="card">
      {task}: block {done.toLocaleString("en")} of {target.toLocaleString("en")}. Until that is done, money may be missing here.
      <progress max={target - start} value={Math.max(0, done - start)} />
    </label>
  );
}

/** These concern only money that comes in. */
const ofReceiving = ["cheap_confirmations", "undone", "old_gap_limit"];

export function Problems({ view, isPaying = false }: { view: View; isPaying?: boolean }): ReactNode {
  const problems = view.problems.filter(({ kind }) => !isPaying || !ofReceiving.includes(kind));
  return (
    <>
      <Progress view={view} />
      {[...new Set(problems.map(({ text }) => text))].map((text) => (
        <Alert key={text}>{sentence(text)}</Alert>
      ))}
      {view.proof && !isPaying && (
        <a className="button" download="conflict.bzc" href={`data:application/octet-stream,${view.proof.replace(/../g, "%$&")}`}>
          Save the proof
        </a>
      )}
    </>
  );
}

/** Lets a wallet that has used up its keys derive more. */
export function Unlock({ view }: { view: View }): ReactNode {
  if (!view.problems.some(({ kind }) => kind === "lacks_keys" || kind === "old_gap_limit")) return null;
  return (
    <Form action="Unlock" submit={(typed) => ask("unlock", { password: typed("password") })}>
      <Password />
    </Form>
  );
}
