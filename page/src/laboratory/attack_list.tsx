// SPDX-License-Identifier: Apache-2.0
import { type ReactNode, useState } from "react";
import type { AttackRow, Choice } from "#messages/run";
import { sentence } from "../texts";
import type { ViewProps } from "../view";
import { OwnParts } from "./own_parts";
import { attackChoice, otherSettings, scenarioChoice, titled } from "./settings";

const shares = ["0.1", "0.2", "0.3", "0.4", "0.51", "0.6", "0.8"];

/** The groups, in the order of their first attacks. */
function grouped(attacks: AttackRow[]): { title: string; members: AttackRow[] }[] {
  const titles = new Set(attacks.map(({ group }) => group));
  return Array.from(titles, (title) => ({ title, members: attacks.filter(({ group }) => group === title) }));
}

export function AttackList({ start, run, choice, begin }: ViewProps & { begin: (choice: Choice) => void }): ReactNode {
  const [chosen, setChosen] = useState(run.world.attack || "double-spend");
  const [share, setShare] = useState("");
  const attack = start.attacks.find(({ name }) => name === chosen);
  const ownScenario = start.scenarios.find(({ name }) => name === chosen);
  const [keepsOwn, setKeepsOwn] = useState(true);
  const next = attackChoice(run.world, choice, chosen);
  const beginWith = ({ settings, ...rest }: Choice): void =>
    begin({ ...rest, settings: [...(keepsOwn ? settings : otherSettings(settings)), ...(share === "" ? [] : [`attack.hash_share=${share}`])] });
  const choose = (name: string): void => {
    setChosen(name);
    setShare("");
  };
  return (
    <form
      className="choices"
      onSubmit={(event) => {
        event.preventDefault();
        beginWith(next);
      }}
    >
      <div className="choice-groups">
        {grouped(start.attacks).map(({ title, members }) => (
          <fieldset key={title}>
            <legend>{title}</legend>
            {members.map(({ name, meaning }) => (
              <label key={name} className={name === chosen ? "chosen" : ""}>
                <input type="radio" name="attack" checked={name === chosen} onChange={() => choose(name)} />
                <b>{titled(name)}</b>
                <span>{sentence(meaning)}</span>
              </label>
            ))}
          </fieldset>
        ))}
      </div>
      <footer>
        <OwnParts start={start} choice={choice} next={next.scenario} keeps={keepsOwn} setKeeps={setKeepsOwn} />
        {attack?.usesHashShare && (
          <label>
            The attacker has
            <select value={share} onChange={(event) => setShare(event.target.value)}>
              <option value="">the usual share</option>
              {shares
                .filter((one) => !attack.isStrategy || Number(one) < 0.5)
                .map((one) => (
                  <option key={one} value={one}>
                    {Math.round(Number(one) * 100)} %
                  </option>
                ))}
            </select>
            of the hash rate
          </label>
        )}
        <span className="grow" />
        {ownScenario && next.scenario !== chosen && (
          <button type="button" title={ownScenario.meaning} onClick={() => beginWith(scenarioChoice(choice, chosen))}>
            Run its own scenario
          </button>
        )}
        <button type="submit" className="primary">
          Run it
        </button>
      </footer>
    </form>
  );
}
