// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import type { ViewProps } from "../view";
import { lessons } from "./lessons_list";
import "./lessons.css";
import { setProgress, stepOf, useProgress } from "./progress";
import { requestScene, useWaitingScene } from "./scene";

/** All lessons. The card of the chosen one stays beside the other views. */
export function Lessons(props: ViewProps): ReactNode {
  const { start, show } = props;
  useWaitingScene(props);
  const progress = useProgress();
  if (start.kind === "nodes") {
    return (
      <section className="card lessons-message">
        <h2>Lessons need a simulation</h2>
        <p>They go back in time and begin again, which real nodes cannot. Start one with ./run --view.</p>
      </section>
    );
  }
  const begin = (number: number): void => {
    show("network");
    scrollTo(0, 0); // on a phone the card is above where the list was
    if (progress?.lesson === number) return;
    setProgress(stepOf(number, 0));
    requestScene(props, stepOf(number, 0));
  };
  return (
    <div className="lesson-list">
      <header>
        <h2>Six lessons of five minutes</h2>
        <p className="soft">Each shows one idea, and lets you break something. Nothing has to be prepared.</p>
      </header>
      <ol>
        {lessons.map(({ title, goal, steps }, number) => (
          <li key={title} className="card">
            <span className="lesson-number" aria-hidden="true">
              {number + 1}
            </span>
            <h2>{title}</h2>
            <p>{goal}</p>
            <footer>
              <span className="soft small">{steps.length} steps</span>
              <button
                type="button"
                className={progress?.lesson === number ? "primary" : ""}
                onClick={() => begin(number)}
              >
                {progress?.lesson === number ? `Go on with step ${progress.step + 1}` : "Begin"}
                <span className="unseen"> “{title}”</span>
              </button>
            </footer>
          </li>
        ))}
      </ol>
    </div>
  );
}
