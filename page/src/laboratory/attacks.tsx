// SPDX-License-Identifier: Apache-2.0
// Another run: with an attack, in another scenario, with other settings, or with the visitor's files.
import { type ReactNode, useState } from "react";
import type { Choice, Failure } from "#messages/run";
import { Dialog } from "../chain/dialog";
import { FileList } from "../files/file_list";
import { sentence } from "../texts";
import type { ViewProps } from "../view";
import { AttackList } from "./attack_list";
import "./attacks.css";
import { KeyList } from "./key_list";
import { ScenarioList } from "./scenario_list";

const parts = ["Attacks", "Scenarios", "Settings", "Files"] as const;

/** `attempt` starts a run, and gives the reason if that is refused. The window then stays, with all that was typed. */
export function Attacks(props: ViewProps & { attempt: (choice: Choice) => Promise<Failure | null>; close: () => void }): ReactNode {
  const { close, attempt, isLoading } = props;
  const [part, setPart] = useState<(typeof parts)[number]>("Attacks");
  const [refusal, setRefusal] = useState<Failure | null>(null);
  const begin = (choice: Choice): void => {
    if (!isLoading) void attempt(choice).then((failure) => (failure ? setRefusal(failure) : close()));
  };
  return (
    <Dialog title="Start another run" close={close}>
      <div className="parts" role="group" aria-label="What to change">
        {parts.map((name) => (
          <button key={name} type="button" aria-pressed={name === part} onClick={() => setPart(name)}>
            {name}
          </button>
        ))}
      </div>
      {refusal && (
        <p role="alert" className="refusal impossible">
          {refusal.what}. {sentence(refusal.advice)}
        </p>
      )}
      {part === "Attacks" && <AttackList {...props} begin={begin} />}
      {part === "Scenarios" && <ScenarioList {...props} begin={begin} />}
      {part === "Settings" && <KeyList {...props} begin={begin} />}
      {part === "Files" && <FileList {...props} begin={begin} />}
    </Dialog>
  );
}
