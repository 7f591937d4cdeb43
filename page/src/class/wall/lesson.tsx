// SPDX-License-Identifier: Apache-2.0
// The wall after the start: the task with its picture, and the other views.
import { useEffect, useState, type ReactNode } from "react";
import { Boundary } from "../../boundary";
import { Logo, ThemeSwitch } from "../../header";
import { useKeys } from "../../keys";
import { t } from "../../language/language";
import { rich } from "../../language/rich";
import { ignoreRepeatedClick } from "../../single_click";
import { endTask, firstTaskOf, taskHeading, tasks } from "../tasks";
import { isCut } from "./facts/hints";
import { Field, SaveButtons, typedNumber, type WallProps } from "./fields";
import { addressText, Invitation } from "./invitation";
import { SplitButton } from "./links";
import { TaskPicture } from "./pictures/picture";
import { Students } from "./students";
import { Views } from "./views";
import type { Shown } from "./watch";

const tabs = [
  { tab: "task", title: t("Task") },
  { tab: "network", title: t("Network") },
  { tab: "chain", title: t("Chain") },
  { tab: "people", title: t("Students") },
] as const;
type Tab = (typeof tabs)[number]["tab"];

function TaskBar(props: WallProps & { tab: Tab }): ReactNode {
  const { wall, command, tab } = props;
  const { task, isPaused } = wall.state;
  const isOver = task === endTask;
  return (
    <section className="card task-bar" aria-label={t("Task")} onClickCapture={ignoreRepeatedClick}>
      <div aria-live="polite">
        <h2>
          {isOver ? t("The lesson is over") : taskHeading(task)}
          {isPaused && <span className="impossible"> {t("(paused)")}</span>}
        </h2>
        <p>{isOver ? t("Nobody mines any more. “Back” goes on with the last task.") : tasks[task - 1].text}</p>
      </div>
      {(task === firstTaskOf.cut || tab === "network" || isCut(wall.state)) && <SplitButton {...props} />}
      <button type="button" onClick={() => command({ kind: "pause", isOn: !isPaused })}>
        {isPaused ? t("Let the class go on") : t("Pause the class")}
      </button>
      <button type="button" disabled={task === 1} onClick={() => command({ kind: "task", task: task - 1 })}>
        {t("Back")}
      </button>
      <button type="button" className="primary" disabled={isOver} onClick={() => command({ kind: "task", task: task + 1 })}>
        {task < tasks.length ? t("Next task") : t("End the lesson")}
      </button>
    </section>
  );
}

function People(props: WallProps): ReactNode {
  const { wall, command } = props;
  return (
    <>
      <Invitation {...props} />
      <Students {...props}>
        <SaveButtons />
        <span>
          {rich("A block each {seconds} s on average", {
            seconds: <Field label={t("Seconds between blocks")} value={`${wall.state.paceSeconds}`} size={2} commit={(text) => command({ kind: "pace", seconds: typedNumber(text) })} />,
          })}
        </span>
      </Students>
    </>
  );
}

/** Address and code for latecomers. A click leads to the QR code. */
function Entrance({ wall: { addresses, state }, open }: WallProps & { open: () => void }): ReactNode {
  return (
    <button type="button" className="plain entrance" title={t("Show the QR code")} onClick={open}>
      {state.isDoorOpen ? (
        <>
          <bdi>{addressText(addresses.at(0) ?? "")}</bdi>{" "}
          <span>
            <span className="soft">{t("code")}</span> <code>{state.code}</code>
          </span>
        </>
      ) : (
        <span className="soft">{t("No new students may join")}</span>
      )}
    </button>
  );
}

/** The value that `now` had when `subject` last changed. */
function useSince(subject: string, now: number): number {
  const [change, note] = useState({ subject, now });
  if (change.subject !== subject) note({ subject, now });
  return change.now;
}

export function Lesson(props: WallProps & Shown): ReactNode {
  const { wall, command, run, player } = props;
  const { task } = wall.state;
  const [tab, open] = useState<Tab>("task");
  const since = useSince(`${task} ${wall.team?.leader}`, run.now);
  useEffect(() => open("task"), [task]);
  const hasTimeLine = tab === "network" || tab === "chain";
  // A view with the time line opens at the newest moment.
  useEffect(() => (hasTimeLine ? undefined : player.follow()), [hasTimeLine, player]);
  const turn = (to: number): void => command({ kind: "task", task: Math.max(1, Math.min(to, endTask)) });
  useKeys({ PageDown: () => turn(task + 1), PageUp: () => turn(task - 1) });
  return (
    <div className="frame wall">
      <header className="header">
        <h1>
          <Logo /> Bezant
        </h1>
        <nav aria-label={t("Views")}>
          {tabs.map(({ tab: other, title }) => (
            <button type="button" key={other} data-title={title} aria-current={other === tab ? "page" : undefined} onClick={() => open(other)}>
              {title}
            </button>
          ))}
        </nav>
        <div className="tools">
          <Entrance {...props} open={() => open("people")} />
          <ThemeSwitch />
        </div>
      </header>
      <main className="stage">
        <Boundary name={t("The task")} shows={task}>
          <TaskBar {...props} tab={tab} />
        </Boundary>
        {hasTimeLine ? (
          <Views {...props} shown={tab} show={open} />
        ) : (
          <div className={`view ${tab}`}>
            <Boundary name={t("This view")} shows={`${tab} ${task}`}>
              {tab === "people" ? <People {...props} /> : <TaskPicture {...props} since={since} />}
            </Boundary>
          </div>
        )}
      </main>
    </div>
  );
}
