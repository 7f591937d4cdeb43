// SPDX-License-Identifier: Apache-2.0
// What the visitor can take away from a run.
import { type ReactNode, useState } from "react";
import { Dialog } from "../chain/dialog";
import { sentence } from "../chain/texts";
import { isSite, loadPart } from "../channel/parts";
import type { Run } from "../moment";
import { askFile, failureOf } from "../program";
import type { Failure } from "../protocol";
import { download } from "./download";
import "./saving.css";

const offers = [
  {
    title: "Report",
    path: "api/report",
    file: "report.html",
    meaning: "What happened, with figures, charts and all settings. It opens offline and prints well.",
  },
  {
    title: "Ledger",
    path: "api/ledger",
    file: "ledger.bzt",
    meaning: "The blocks of the main chain. The command “bezant verify” checks them against all rules.",
  },
];

const licences = async (): Promise<Blob> => new Blob([await loadPart("licences")], { type: "text/plain" });

export function Saving({ run, close }: { run: Run; close: () => void }): ReactNode {
  const [failure, setFailure] = useState<Failure | null>(null);
  const save = (content: Promise<Blob>, file: string): void => {
    setFailure(null);
    content.then((blob) => download(blob, file)).catch((error: unknown) => setFailure(failureOf(error)));
  };
  return (
    <Dialog title="Save this run" isNarrow close={close}>
      <ul className="offers">
        {offers.map(({ title, path, file, meaning }) => (
          <li key={title}>
            <button type="button" disabled={!run.result} onClick={() => save(askFile(`${path}?run=${run.number}`), file)}>
              {title}
            </button>
            <p>
              <code>{file}</code> {meaning}
            </p>
          </li>
        ))}
      </ul>
      {!run.result && (
        <p role="status">
          {run.isOver ? "The run broke off, so there is nothing to save." : "The run is not over yet. Both files cover a whole run."}
        </p>
      )}
      {failure && (
        <p role="alert">
          {sentence(failure.what)} {sentence(failure.advice)}
        </p>
      )}
      {isSite() && (
        <p className="licences soft small">
          Bezant is free software, and runs in this browser alone.{" "}
          <button type="button" className="plain" onClick={() => save(licences(), "licences.txt")}>
            Licences
          </button>
        </p>
      )}
    </Dialog>
  );
}
