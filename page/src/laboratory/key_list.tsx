// SPDX-License-Identifier: Apache-2.0
import { type ReactNode, useEffect, useState } from "react";
import type { Choice, Settings } from "#messages/run";
import { ask, failureOf } from "../program";
import type { ViewProps } from "../view";
import { settingOf, without, withSetting } from "./settings";

/** The seed, and every other key with the value that it has in this run. */
export function KeyList({ run, choice, begin }: ViewProps & { begin: (choice: Choice) => void }): ReactNode {
  const [settings, setSettings] = useState(choice.settings);
  const [text, setText] = useState("");
  /** A text stands in place of the keys until they have come. */
  const [keys, setKeys] = useState<Settings["keys"] | string>("The settings are being fetched …");
  useEffect(() => {
    ask<Settings>(`api/settings?run=${run.number}`).then(
      (answer) => setKeys(answer.keys),
      (error: unknown) => setKeys(failureOf(error).what),
    );
  }, [run.number]);
  const words = text.toLowerCase().split(/\s+/);
  const found = (typeof keys === "string" ? [] : keys).filter(
    ({ name, meaning }) => name !== "seed" && words.every((word) => `${name} ${meaning}`.toLowerCase().includes(word)),
  );
  const change = (key: string, value: string): void =>
    setSettings(value === "" ? without(settings, (other) => other === key) : withSetting(settings, key, value));
  return (
    <form
      className="choices"
      onSubmit={(event) => {
        event.preventDefault();
        begin({ ...choice, settings });
      }}
    >
      <div className="key-search">
        <label>
          Seed
          <input
            inputMode="numeric"
            pattern="[0-9]+"
            size={8}
            value={settingOf(settings, "seed") ?? ""}
            placeholder={`${run.world.seed}`}
            onChange={(event) => change("seed", event.target.value)}
          />
        </label>
        <p className="soft">The same seed gives the same run. Another seed gives other luck.</p>
        <label className="grow">
          <span className="unseen">Search the settings</span>
          <input
            type="search"
            value={text}
            placeholder="Search the settings, such as latency"
            onChange={(event) => setText(event.target.value)}
          />
        </label>
      </div>
      <ul className="keys">
        {found.map(({ name, type, meaning, value, used }) => (
          <li key={name} className={settingOf(settings, name) === undefined ? "" : "chosen"}>
            <label>
              <code>{name}</code>
              <input
                value={settingOf(settings, name) ?? ""}
                placeholder={value.replaceAll('"', "")}
                aria-describedby={`key-${name}`}
                onChange={(event) => change(name, event.target.value)}
              />
            </label>
            <p id={`key-${name}`}>
              {meaning} <span className="soft">({type})</span>
              {used !== value && <b> This run needs {used.replaceAll('"', "")}, and has that.</b>}
            </p>
          </li>
        ))}
        {found.length === 0 && <li>{typeof keys === "string" ? keys : "No setting has these words. Try another one, such as “mining”."}</li>}
      </ul>
      <footer>
        <span className="soft grow">An empty field shows the value of this run.</span>
        <button type="submit" className="primary">
          Run it
        </button>
      </footer>
    </form>
  );
}
