// SPDX-License-Identifier: Apache-2.0
import { useSyncExternalStore, type ReactNode } from "react";
import { t } from "./language/language";
import { onTheme, switchTheme, theme } from "./theme";
import type { ViewName, ViewProps } from "./view";

/** A tab leads to its first view. Those of its views that have a title are offered above each of them. */
const tabs: { title: string; views: { view: ViewName; title?: string }[] }[] = [
  { title: "Network", views: [{ view: "network" }] },
  { title: "Chain", views: [{ view: "chain" }, { view: "alter" }] },
  { title: "Mining", views: [{ view: "mining", title: "Attempts" }, { view: "difficulty", title: "Difficulty" }] },
  { title: "By hand", views: [{ view: "hash", title: "A hash" }, { view: "signature", title: "A signature" }] },
  { title: "Figures", views: [{ view: "figures" }] },
];

const tabOf = (view: ViewName): (typeof tabs)[number] | undefined => tabs.find((tab) => tab.views.some((one) => one.view === view));

/** The choice among the views of one tab. */
export function Parts({ view, move }: ViewProps): ReactNode {
  const parts = tabOf(view)?.views.filter(({ title }) => title) ?? [];
  if (parts.length === 0) return null;
  return (
    <div className="parts" role="group" aria-label="What to look at">
      {parts.map((part) => (
        <button key={part.view} type="button" aria-pressed={part.view === view} onClick={() => move({ view: part.view })}>
          {part.title}
        </button>
      ))}
    </div>
  );
}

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
    <button type="button" className="icon" onClick={switchTheme} aria-label={isDark ? t("Light colours") : t("Dark colours")}>
      <svg viewBox="0 0 20 20" width="16" height="16" aria-hidden="true">
        <circle cx="10" cy="10" r="7.5" fill="none" stroke="currentColor" strokeWidth="2" />
        <path d="M10 2.5a7.5 7.5 0 0 1 0 15z" fill="currentColor" />
      </svg>
    </button>
  );
}

export function Header(props: ViewProps & { attack: () => void; save: () => void; learn: () => void }): ReactNode {
  const { run, start, view, move, attack, save, learn } = props;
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
        {tabs.map((tab) => (
          <button
            type="button"
            key={tab.title}
            data-title={tab.title}
            aria-current={tab === tabOf(view) ? "page" : undefined}
            onClick={() => move({ view: tab.views[0].view })}
          >
            {tab.title}
          </button>
        ))}
        {start.kind === "simulation" && (
          <button type="button" data-title="Lessons" onClick={learn}>
            Lessons
          </button>
        )}
      </nav>
      <div className="tools">
        {start.kind === "simulation" && (
          <>
            <button type="button" onClick={attack}>
              Try an attack
            </button>
            <button type="button" aria-current={view === "compare" ? "page" : undefined} onClick={() => move({ view: "compare" })}>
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
