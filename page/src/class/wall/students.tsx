// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import { counted, shareText } from "../../texts";
import type { ClassState } from "../protocol";
import { Field, typedNumber, type WallProps } from "./fields";
import { isolated } from "./names";

function removalText(name: string, { isDoorOpen }: ClassState): string {
  const door = isDoorOpen ? "The student can join again, under any free name, unless you switch off" : "The student cannot join again, unless you switch on";
  return `Remove ${isolated(name)}? ${door} “New students may join”.`;
}

/** The list of students, in which the teacher renames and removes them, and sets their shares of the hash rate. */
export function Students({ wall, command, children }: WallProps & { children: ReactNode }): ReactNode {
  const { state, present } = wall;
  const students = state.students.map((student, seat) => ({ ...student, isHere: present[seat] })).filter(({ isRemoved }) => !isRemoved);
  const weights = students.reduce((sum, { weight }) => sum + weight, 0);
  const hasStarted = state.owners > 0;
  return (
    <section className="card students">
      <h2>{students.length === 0 ? "Nobody has joined yet" : counted(students.length, "student")}</h2>
      <p className="controls-line">
        {children}
        <button type="button" onClick={() => command({ kind: "simulate" })}>
          Add a simulated student
        </button>
        <label>
          <input type="checkbox" checked={state.isDoorOpen} onChange={() => command({ kind: "door", isOpen: !state.isDoorOpen })} /> New
          students may join
        </label>
      </p>
      {hasStarted && <p className="soft small">A student with weight 2 mines twice as fast as one with 1. The shares hold while all mine.</p>}
      <ul>
        {students.map(({ name, key, weight, isHere }) => (
          <li key={key}>
            <Field label={`Name of ${name}`} value={name} size={12} commit={(text) => command({ kind: "rename", student: key, name: text })} />
            <code className="soft">{isHere ? key.slice(0, 4) : "away"}</code>
            {hasStarted && (
              <>
                <Field label={`Weight of ${name}`} value={`${weight}`} size={1} commit={(text) => command({ kind: "weight", student: key, weight: typedNumber(text) })} />
                <span className="share soft small">{shareText(weights === 0 ? 0 : weight / weights)}</span>
              </>
            )}
            <button
              type="button"
              className="plain soft"
              aria-label={`Remove ${name}`}
              onClick={() => confirm(removalText(name, state)) && command({ kind: "remove", student: key })}
            >
              ✕
            </button>
          </li>
        ))}
      </ul>
    </section>
  );
}
