// SPDX-License-Identifier: Apache-2.0
// What the visitor can take away from a run.
import type { ReactNode } from "react";
import { Dialog } from "../chain/dialog";
import { isSite, loadPart } from "../channel/parts";
import type { Run } from "../moment";
import { SaveButton } from "./save_button";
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
    meaning: "The blocks of the main chain. The command “bezant verify” checks them, and says if their work was only sampled.",
  },
  {
    title: "Scenario",
    path: "api/scenario",
    file: "scenario.toml",
    meaning: "All settings, your files and your orders, in one file. The command “bezant simulate scenario.toml” repeats the run.",
  },
];

const licences = async (): Promise<Blob> => new Blob([await loadPart("licences")], { type: "text/plain" });

export function Saving({ run, close }: { run: Run; close: () => void }): ReactNode {
  return (
    <Dialog title="Save this run" isNarrow close={close}>
      <ul className="offers">
        {offers.map(({ title, path, file, meaning }) => (
          <li key={title}>
            <SaveButton disabled={!run.result} path={`${path}?run=${run.number}`} file={file}>
              {title}
            </SaveButton>
            <p>
              <code>{file}</code> {meaning}
            </p>
          </li>
        ))}
      </ul>
      {!run.result && (
        <p role="status">
          {run.isOver ? "The run broke off, so there is nothing to save." : "The run is not over yet. The files cover a whole run."}
        </p>
      )}
      {isSite() && (
        <p className="licences soft small">
          Bezant is free software, and runs in this browser alone.{" "}
          <SaveButton className="plain" path={licences} file="licences.txt">
            Licences
          </SaveButton>
        </p>
      )}
    </Dialog>
  );
}
