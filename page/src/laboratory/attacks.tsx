// SPDX-License-Identifier: Apache-2.0
// Another run: with an attack, in another scenario, with other settings, or with the visitor's files.
import { type ReactNode, useState } from "react";
import { Dialog } from "../chain/dialog";
import { FileList } from "../files/file_list";
import type { Choice } from "../protocol";
import type { ViewProps } from "../view";
import { AttackList } from "./attack_list";
import "./attacks.css";
import { KeyList } from "./key_list";
import { ScenarioList } from "./scenario_list";

const parts = ["Attacks", "Scenarios", "Settings", "Files"] as const;

export function Attacks(props: ViewProps & { close: () => void }): ReactNode {
  const { close, restart } = props;
  const [part, setPart] = useState<(typeof parts)[number]>("Attacks");
  const begin = (choice: Choice): void => {
    restart(choice);
    close();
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
      {part === "Attacks" && <AttackList {...props} begin={begin} />}
      {part === "Scenarios" && <ScenarioList {...props} begin={begin} />}
      {part === "Settings" && <KeyList {...props} begin={begin} />}
      {part === "Files" && <FileList {...props} begin={begin} />}
    </Dialog>
  );
}
