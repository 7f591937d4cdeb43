// SPDX-License-Identifier: Apache-2.0
import { useSyncExternalStore, type ReactNode } from "react";
import { onTheme, switchTheme, theme } from "./theme";
import type { ViewName, ViewProps } from "./view";

const tabs: [ViewName, string][] = [
  ["network", "Network"],
  ["chain", "Chain"],
  ["figures", "Figures"],
  ["lessons", "Lessons"],
];

export function Logo(): ReactNode {
  return (
    <svg viewBox="0 0 20 20" width="16" height="16" aria-hidden="true">
      <circle cx="10" cy="10" r="8.7" fill="none" stroke="currentColor" strokeWidth="2" />
      <circle cx="10" cy="10" r="4.6" fill="currentColor" />
    </svg>
  );
}

export function ThemeSwitch(): ReactNode {
  const isDark = useSyncExternalStore(onTheme, theme) === "dark";
  return (
    <button type="button" className="icon" onClick={switchTheme} aria-label={isDark ? "Light colours" : "Dark colours"}>
      <svg viewBox="0 0 20 20" width="16" height="16" aria-hidden="true">
        <circle cx="10" cy="10" r="7.5" fill="none" stroke="currentColor" strokeWidth="2" />
        <path d="M10 2.5a7.5 7.5 0 0 1 0 15z" fill="currentColor" />
      </svg>
    </button>
  );
}

export function Header(props: ViewProps & { view: ViewName; attack: () => void; save: () => void }): ReactNode {
  const { run, start, view, show, attack, save } = props;
  const { scenario, seed, attack: attackName } = run.world;
  return (
    <header className="header">
      <h1>
        <Logo /> Bezant
      </h1>
      <p className="scenario" title={start.scenarios.find(({ name }) => name === scenario)?.meaning}>
        {scenario}
        {attackName && scenario !== attackName && `, attack: ${attackName}`}
      </p>
      {start.kind === "simulation" && <p className="chip">seed {seed}</p>}
      <nav aria-label="Views">
        {tabs.map(([name, title]) => (
          <button type="button" key={name} data-title={title} aria-current={view === name ? "page" : undefined} onClick={() => show(name)}>
            {title}
          </button>
        ))}
      </nav>
      <div className="tools">
        {start.kind === "simulation" && (
          <>
            <button type="button" onClick={attack}>
              Try an attack
            </button>
            <button type="button" aria-current={view === "compare" ? "page" : undefined} onClick={() => show("compare")}>
              Compare
            </button>
            <button type="button" onClick={save}>
              Save
            </button>
          </>
        )}
        <ThemeSwitch />
      </div>
    </header>
  );
}
