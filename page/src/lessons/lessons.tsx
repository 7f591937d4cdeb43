// SPDX-License-Identifier: Apache-2.0
// The lessons fill the page: the opening, one step with its run, or the end.
import { type ReactNode, useEffect, useState, useSyncExternalStore } from "react";
import type { Choice } from "#messages/run";
import { isSameChoice, readAddress, writeAddress } from "../address";
import { Boundary } from "../boundary";
import { Logo } from "../header";
import { backKeys, forwardKeys, useKeys } from "../keys";
import { t } from "../language/language";
import { LanguageMenu } from "../language/menu";
import type { Run } from "../moment";
import type { Session } from "../session";
import { Opening, Report } from "./covers";
import { withAnswer } from "./deeds";
import { End } from "./ending";
import "./lessons.css";
import "./drawings/drawings.css";
import "./pictures/people.css";
import "./pictures/pictures.css";
import "./race/race.css";
import "./ending.css";
import { partOf, parts, placeAfter, stepNamed, steps } from "./path";
import { HurryContext } from "./playback";
import { noProgress, type Progress, recallProgress, rememberProgress } from "./progress";
import type { Answers, Step } from "./step";
import { MovesContext } from "./task";

interface Scene {
  step: Step;
  answers: Answers;
  run: Run;
}

const linkTo = (choice: Choice, at: number | null = null): string => writeAddress({ ...readAddress(""), choice, at });

/** The progress, which follows that of other tabs, and a function that changes it. `step` is the one that is shown. */
function useProgress(step: string | undefined): [Progress, (progress: Progress) => void] {
  const [progress, setProgress] = useState(recallProgress);
  const [lastStep, setLastStep] = useState(step);
  if (step !== undefined && step !== lastStep) setLastStep(step);
  useEffect(() => {
    if (step !== undefined) rememberProgress({ ...recallProgress(), step });
  }, [step]);
  useEffect(() => {
    const follow = (): void => setProgress(recallProgress());
    window.addEventListener("storage", follow);
    return () => window.removeEventListener("storage", follow);
  }, []);
  const change = (changed: Progress): void => {
    rememberProgress(changed);
    setProgress(changed);
  };
  return [{ ...progress, step: lastStep ?? progress.step }, change];
}

/** The step with the run of these answers. While that is simulated, the scene before it stays. */
function useScene(session: Session, step: Step | undefined, answers: Answers): { scene: Scene | null; isLoading: boolean } {
  const { start, shown, failure } = useSyncExternalStore(session.subscribe, session.state);
  const link = step ? linkTo(step.choice(answers)) : "";
  const mayBegin = start?.kind === "simulation" && failure === null;
  useEffect(() => {
    const [{ choice }, now] = [readAddress(link), session.state().shown];
    if (!choice || !mayBegin) return;
    if (now?.run.isOver && isSameChoice(now.choice, choice)) void session.stay();
    else void session.begin(choice, { at: Infinity, plays: false });
  }, [session, link, mayBegin]);
  const [last, setLast] = useState<Scene | null>(null);
  const run = shown?.run.isOver && linkTo(shown.choice) === link ? shown.run : null;
  if (!step && last) setLast(null);
  if (!step || !run) return { scene: step ? last : null, isLoading: step !== undefined && failure === null };
  if (last?.step !== step || last.answers !== answers || last.run !== run) setLast({ step, answers, run });
  return { scene: { step, answers, run }, isLoading: false };
}

function PartMenu({ name, go }: { name: string; go: (name: string) => void }): ReactNode {
  return (
    <select aria-label={t("Part of the lessons")} value={partOf(name)?.steps[0].name ?? "end"} onChange={({ target }) => go(target.value)}>
      {/* A step has no room for another control, so this leads to the opening's menu. */}
      <option value="start">{`🌐 ${t("Language")}`}</option>
      {parts.map(({ title, steps: [first] }, index) => (
        <option key={first.name} value={first.name}>{`${index + 1}. ${title}`}</option>
      ))}
      <option value="end">{t("The end")}</option>
      <option value="again">{t("Start again")}</option>
    </select>
  );
}

/** `place` is the name of a step, "end", "report", or anything else for the opening. */
export function Lessons({ session, place: name, go }: { session: Session; place: string; go: (name: string) => void }): ReactNode {
  const step = stepNamed(name);
  const isOpening = !step && name !== "end" && name !== "report";
  const [progress, setProgress] = useProgress(step?.name);
  const [attempt, setAttempt] = useState(0);
  const { answers } = progress;
  /** The step and the answer whose scene the student has asked to end. */
  const [hurried, setHurried] = useState("");
  const playing = `${name} ${answers[name]}`;
  if (hurried !== "" && hurried !== playing) setHurried("");
  const { scene, isLoading } = useScene(session, step, answers);
  const give = (answer: string | undefined): void => {
    // A control of the step before may still be shown.
    if (scene?.step === step) setProgress({ step: name, answers: withAnswer(steps, answers, name, answer) });
  };
  const turn = (direction: 1 | -1): void => go(placeAfter(name, direction));
  const startAgain = (): void => {
    if (Object.keys(answers).length > 0 && !confirm(t("Start again? That removes all that you have done."))) return;
    setProgress(noProgress);
    go(steps[0].name);
  };
  // A task handles the forward keys itself.
  useKeys({ ...backKeys(() => turn(-1)), ...(!scene && !isLoading && forwardKeys(() => turn(1))) });
  const moves = {
    turn,
    again: () => give(undefined),
    showExample: () => give(step?.example ?? ""),
    hurry: () => (hurried === playing ? turn(1) : setHurried(playing)),
    retry: () => setAttempt(attempt + 1),
  };
  const beginPart = (first: string): void => (first === "again" ? startAgain() : go(first));
  const laboratory = linkTo(step?.choice(answers) ?? { scenario: "classroom", settings: [], actions: [] }, step?.at);
  return (
    <div className="lessons">
      <header>
        <p className="brand">
          <Logo /> <span translate="no">Bezant</span>
        </p>
        {isOpening ? <LanguageMenu /> : <PartMenu name={name} go={beginPart} />}
        {step && <progress aria-label={t("Steps done")} max={steps.length} value={steps.indexOf(step)} />}
        <a href={isOpening ? "#view=network" : laboratory} title={t("There you are Judy")}>
          {t("Laboratory")}
        </a>
      </header>
      <main aria-busy={isLoading} data-step={scene?.step.name}>
        <Boundary name={t("This step")} shows={name}>
          {name === "end" && <End answers={answers} goOn={() => turn(1)} />}
          {name === "report" && <Report answers={answers} />}
          {isOpening && <Opening goOn={stepNamed(progress.step) ? () => go(progress.step) : null} startAgain={startAgain} />}
          {isLoading && !scene && <p className="waiting soft">{t("The simulation starts …")}</p>}
          {scene && (
            <MovesContext.Provider value={moves}>
              <HurryContext.Provider value={hurried === playing}>
                <scene.step.View key={`${scene.step.name} ${attempt}`} run={scene.run} answers={scene.answers} answer={scene.answers[scene.step.name]} give={give} />
              </HurryContext.Provider>
            </MovesContext.Provider>
          )}
        </Boundary>
      </main>
    </div>
  );
}
