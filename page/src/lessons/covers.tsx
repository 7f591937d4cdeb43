// SPDX-License-Identifier: Apache-2.0
// The first and the last page of the lessons. Neither needs a run.
import type { ReactNode } from "react";
import { People } from "./pictures/people";

function Cover({ children }: { children: ReactNode }): ReactNode {
  return (
    <div className="task cover">
      <div className="task-text">{children}</div>
      <div className="task-picture">
        <People />
      </div>
    </div>
  );
}

/** `goOn` is null for a student who has not begun. */
export function Opening({ goOn, startAgain }: { goOn: (() => void) | null; startAgain: () => void }): ReactNode {
  return (
    <Cover>
      <h1>Money without a bank</h1>
      <p>Ten people keep one blockchain, the way Bitcoin does. You are one of them. Pay, mine, and then try to cheat.</p>
      <div className="task-controls">
        <button type="button" className="primary" onClick={goOn ?? startAgain}>
          {goOn ? "Go on" : "Start"}
        </button>
        {goOn ? (
          <button type="button" className="plain link" onClick={startAgain}>
            Start again
          </button>
        ) : (
          <span className="soft">about 20 minutes</span>
        )}
      </div>
    </Cover>
  );
}

export function End({ laboratory, startAgain }: { laboratory: string; startAgain: () => void }): ReactNode {
  return (
    <Cover>
      <h1>That is a blockchain</h1>
      <ul>
        <li>Hashes reveal every change.</li>
        <li>Signatures stop theft.</li>
        <li>Blocks settle double spending.</li>
        <li>The longest chain wins.</li>
        <li>Confirmations protect you, while most mining is honest.</li>
      </ul>
      <p>In the laboratory you are Judy. Try other attacks there.</p>
      <div className="task-controls">
        <a className="button primary" href={laboratory}>
          Open the laboratory
        </a>
        <button type="button" className="plain link" onClick={startAgain}>
          Start again
        </button>
      </div>
    </Cover>
  );
}
