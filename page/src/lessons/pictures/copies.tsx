// SPDX-License-Identifier: Apache-2.0
// The ten copies of the ledger, side by side.
import type { ReactNode } from "react";
import type { ParticipantNumber } from "#messages/run";
import { t } from "../../language/language";
import { Face, type Mood } from "../drawings/face";
import { everybody, type Line, nameOf } from "../world";
import { type LineState, lineText, stateText } from "./ledger";
import type { Mark } from "./people";

/** What one copy says of the payment that the step is about. */
export interface Copy {
  line: Line;
  state: LineState;
  /** Stands beside the amount, such as the last hash. */
  note: ReactNode;
  look: Mark["look"];
  mood?: Mood;
}

export function Copies({ copyOf }: { copyOf: (who: ParticipantNumber) => Copy }): ReactNode {
  return (
    <ul className="copies" aria-label={t("The ten ledgers")}>
      {everybody.map((who) => {
        const { line, state, note, look, mood } = copyOf(who);
        return (
          <li key={who} className={`copy ${look} is-${state}`} aria-label={`${nameOf(who)}: ${lineText(line)} ${line.amount}, ${stateText[state]}`} translate="no">
            <Face who={who} mood={mood} />
            <b>{nameOf(who)}</b>
            <p className="entry">{lineText(line)}</p>
            <p>
              <span className="entry">{line.amount}</span> {note}
            </p>
          </li>
        );
      })}
    </ul>
  );
}
