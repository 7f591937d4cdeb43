// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import type { ClassState } from "#messages/class";
import { plural, t } from "../../language/language";
import { LanguageMenu } from "../../language/menu";
import { shareText } from "../../texts";
import { Field, typedNumber, type WallProps } from "./fields";
import { isolated } from "./names";

function removalText(name: string, { isDoorOpen }: ClassState): string {
  const door = isDoorOpen
    ? t("The student can join again, under any free name, unless you switch off “New students may join”.")
    : t("The student cannot join again, unless you switch on “New students may join”.");
  return `${t("Remove {name}?", { name: isolated(name) })} ${door}`;
}

/** The list of students, in which the teacher renames and removes them, and sets their shares of the hash rate. */
export function Students({ wall, command, children }: WallProps & { children: ReactNode }): ReactNode {
  const { state, present } = wall;
  const students = state.students.map((student, seat) => ({ ...student, isHere: present[seat] })).filter(({ isRemoved }) => !isRemoved);
  const weights = students.reduce((sum, { weight }) => sum + weight, 0);
  const hasStarted = state.owners > 0;
  return (
    <section className="card students">
      <h2>{students.length === 0 ? t("Nobody has joined yet") : plural("{count} student", "{count} students", students.length)}</h2>
      <p className="controls-line">
        {children}
        <button type="button" onClick={() => command({ kind: "simulate" })}>
          {t("Add a simulated student")}
        </button>
        <label>
          <input type="checkbox" checked={state.isDoorOpen} onChange={() => command({ kind: "door", isOpen: !state.isDoorOpen })} />{" "}
          {t("New students may join")}
        </label>
        <LanguageMenu />
      </p>
      {hasStarted && <p className="soft small">{t("A student with weight 2 mines twice as fast as one with 1. The shares hold while all mine.")}</p>}
      <ul>
        {students.map(({ name, key, weight, isHere }) => (
          <li key={key}>
            <Field label={t("Name of {name}", { name })} value={name} size={12} commit={(text) => command({ kind: "rename", student: key, name: text })} />
            <code className="soft">{isHere ? key.slice(0, 4) : t("away")}</code>
            {hasStarted && (
              <>
                <Field label={t("Weight of {name}", { name })} value={`${weight}`} size={1} commit={(text) => command({ kind: "weight", student: key, weight: typedNumber(text) })} />
                <span className="share soft small">{shareText(weights === 0 ? 0 : weight / weights)}</span>
              </>
            )}
            <button
              type="button"
              className="plain soft"
              aria-label={t("Remove {name}", { name })}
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
