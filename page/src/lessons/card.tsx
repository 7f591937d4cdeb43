// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import type { ViewProps } from "../view";
import { textIn } from "./lesson";
import { lessons } from "./lessons_list";
import "./lessons.css";
import { type Progress, setProgress, stepOf, useProgress } from "./progress";
import { requestScene, useWaitingScene } from "./scene";

/** The step of the lesson that the visitor takes, beside every view. Null if there is none. */
export function LessonCard(props: ViewProps): ReactNode {
  const progress = useProgress();
  useWaitingScene(props);
  if (!progress || !lessons[progress.lesson]?.steps[progress.step]) return null;
  return <Card {...props} progress={progress} />;
}

function Card(props: ViewProps & { progress: Progress }): ReactNode {
  const { run, progress, show } = props;
  const { lesson: number, step: index, isAnswered } = progress;
  const lesson = lessons[number];
  const step = lesson.steps[index];
  const isLast = index === lesson.steps.length - 1;
  return (
    <section className="card lesson-card" aria-label={`Lesson: ${lesson.title}`}>
      <header>
        <h3>
          {lesson.title}, step {index + 1} of {lesson.steps.length}
        </h3>
        <button type="button" className="plain" aria-label="End the lesson" onClick={() => setProgress(null)}>
          ✕
        </button>
      </header>
      <div className="lesson-text" aria-live="polite">
        <p>{textIn(run, step.text)}</p>
        {step.scene && (
          <button type="button" className="primary" onClick={() => requestScene(props, progress)}>
            {progress.isWaiting ? "The simulation runs …" : step.scene.label}
          </button>
        )}
        {step.task && (
          <p>
            <b>Try:</b> {textIn(run, step.task)}
          </p>
        )}
        {step.lookFor && (
          <p>
            <b>Look for:</b> {textIn(run, step.lookFor)}
          </p>
        )}
        <p>
          <b>{step.question}</b>
        </p>
        {isAnswered ? (
          <p className="lesson-answer">{textIn(run, step.answer)}</p>
        ) : (
          <button type="button" onClick={() => setProgress({ ...progress, isAnswered: true })}>
            Show the answer
          </button>
        )}
      </div>
      <footer>
        <button type="button" disabled={index === 0} onClick={() => setProgress(stepOf(number, index - 1))}>
          Back
        </button>
        {isLast ? (
          <button
            type="button"
            onClick={() => {
              setProgress(null);
              show("lessons");
            }}
          >
            Finish
          </button>
        ) : (
          <button type="button" onClick={() => setProgress(stepOf(number, index + 1))}>
            Next
          </button>
        )}
      </footer>
    </section>
  );
}
