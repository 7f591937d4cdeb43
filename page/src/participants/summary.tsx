// SPDX-License-Identifier: Apache-2.0
import { useState, type ReactNode } from "react";
import { looksAt } from "../network/looks";
import { folded, shareText } from "../texts";
import type { ViewProps } from "../view";

const mostTips = 5;
const mostFound = 6;

/** For networks that are too large for a table: how many follow each block, and a search by name. */
export function Summary({ run, moment, names, select }: ViewProps): ReactNode {
  const [wanted, want] = useState("");
  const { groups } = looksAt(run, moment, names);
  const all = run.world.participants;
  const text = folded(wanted);
  const found = text === "" ? [] : all.flatMap(({ name }, who) => (folded(name).includes(text) ? [who] : []));
  const others = groups.slice(mostTips).reduce((sum, group) => sum + group.participants, 0);
  return (
    <section className="card participants">
      <table>
        <caption>{all.length.toLocaleString("en")} participants</caption>
        <thead>
          <tr>
            <th scope="col">newest block</th>
            <th scope="col">participants</th>
            <th scope="col">share</th>
          </tr>
        </thead>
        <tbody>
          {groups.slice(0, mostTips).map(({ look, tip, participants }) => (
            <tr key={`${look} ${tip}`}>
              <td>
                <i className={`mark ${look}`} />
                {look === "stopped" ? "stopped" : `block ${names[tip]}`}
              </td>
              <td>{participants.toLocaleString("en")}</td>
              <td>{shareText(participants / all.length)}</td>
            </tr>
          ))}
          {others > 0 && (
            <tr>
              <td>other blocks</td>
              <td>{others.toLocaleString("en")}</td>
              <td>{shareText(others / all.length)}</td>
            </tr>
          )}
        </tbody>
      </table>
      <p className="search">
        <label htmlFor="participant">Find a participant</label>
        <input id="participant" type="search" value={wanted} onChange={(event) => want(event.target.value)} />
      </p>
      <ul className="found">
        {found.slice(0, mostFound).map((who) => (
          <li key={who}>
            <button type="button" onClick={() => select({ kind: "participant", number: who })}>
              <bdi>{all[who].name}</bdi>
            </button>
          </li>
        ))}
        {text !== "" && found.length === 0 && <li className="soft">No participant has this name.</li>}
        {found.length > mostFound && <li className="soft">and {found.length - mostFound} more</li>}
      </ul>
    </section>
  );
}
