// SPDX-License-Identifier: Apache-2.0
import { type ReactNode, useState } from "react";
import type { Choice } from "#messages/run";
import { sentence } from "../texts";
import type { ViewProps } from "../view";
import { OwnParts } from "./own_parts";
import { scenarioChoice, titled } from "./settings";

export function ScenarioList({ start, choice, begin }: ViewProps & { begin: (choice: Choice) => void }): ReactNode {
  const [chosen, setChosen] = useState(choice.scenario);
  const [keepsOwn, setKeepsOwn] = useState(true);
  return (
    <form
      className="choices"
      onSubmit={(event) => {
        event.preventDefault();
        begin(keepsOwn ? scenarioChoice(choice, chosen) : { scenario: chosen, settings: [], actions: [] });
      }}
    >
      <fieldset className="choice-columns">
        <legend className="unseen">Scenarios</legend>
        {start.scenarios.map(({ name, meaning }) => (
          <label key={name} className={name === chosen ? "chosen" : ""}>
            <input type="radio" name="scenario" checked={name === chosen} onChange={() => setChosen(name)} />
            <b>{titled(name)}</b>
            <span>{sentence(meaning)}</span>
          </label>
        ))}
      </fieldset>
      <footer>
        <OwnParts start={start} choice={choice} next={chosen} keeps={keepsOwn} setKeeps={setKeepsOwn} />
        <span className="grow" />
        <button type="submit" className="primary">
          Run it
        </button>
      </footer>
    </form>
  );
}
