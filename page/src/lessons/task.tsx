// SPDX-License-Identifier: Apache-2.0
// What every step looks like: what it asks or replies, its controls, its picture, and the way on.
import { createContext, type ReactNode, useContext, useEffect, useRef, useState } from "react";
import type { Failure } from "#messages/run";
import { forwardKeys, useKeys } from "../keys";
import { t } from "../language/language";
import { failureText } from "./failure";
import type { StepProps } from "./step";
import { present } from "./world";

interface Moves {
  turn: (direction: 1 | -1) => void;
  /** Withdraws the answer to the step. */
  again: () => void;
  /** Does the step for the student. */
  showExample: () => void;
  /** Goes to the end of what plays; the second time, to the next step. */
  hurry: () => void;
  /** Repeats the step's requests. */
  retry: () => void;
}

export const MovesContext = createContext<Moves | null>(null);

export interface Reply {
  title: string;
  text: string;
  /** Where Bitcoin differs, as a sentence. */
  bitcoin?: string;
  isWrong?: boolean;
}

interface TaskProps {
  title: string;
  text: string;
  hint: string;
  /** Takes the place of title and text when the step is done. */
  reply: Reply | false | null | undefined;
  /** Whether the reply is on its way. */
  isBusy?: boolean;
  failure?: Failure | null;
  /** The next move of a step that has several. A clicker makes it, in place of the step's example. */
  advance?: () => void;
  picture: ReactNode;
  children?: ReactNode;
}

/** A control that has done its work disappears. The keyboard goes on from the heading, where one press too many does no harm. */
export function Heading({ title }: { title: string }): ReactNode {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    // A page that embeds the lessons keeps its focus.
    if (document.hasFocus() && document.activeElement === document.body) heading.current?.focus({ preventScroll: true });
  });
  return (
    <h1 ref={heading} tabIndex={-1}>
      {title}
    </h1>
  );
}

export function Task({ title, text, hint, reply, isBusy = false, failure, advance, picture, children }: TaskProps): ReactNode {
  const { turn, again, showExample, hurry, retry } = present(useContext(MovesContext), "moves");
  const [wantsHint, setWantsHint] = useState(false);
  useKeys(forwardKeys(() => (reply ? turn(1) : isBusy ? hurry() : (advance ?? showExample)())));
  return (
    <div className="task" aria-busy={isBusy && !failure}>
      <div className="task-text">
        <div aria-live="polite" className={reply ? (reply.isWrong ? "reply wrong" : "reply") : undefined}>
          <Heading title={reply ? reply.title : title} />
          <p className={!reply && wantsHint ? "task-hint" : undefined}>{reply ? reply.text : wantsHint ? hint : text}</p>
          {reply && reply.bitcoin && <p className="bitcoin">{reply.bitcoin}</p>}
        </div>
        {failure && <p role="alert" className="impossible">{failureText(failure)}</p>}
      </div>
      <div className="task-picture">
        <div className="scene">{picture}</div>
      </div>
      <div className="task-controls">
        {failure ? (
          <button type="button" onClick={retry}>
            {t("Try again")}
          </button>
        ) : (
          children
        )}
      </div>
      <footer>
        <button type="button" onClick={() => turn(-1)}>
          {t("Back")}
        </button>
        <button type="button" aria-pressed={reply ? undefined : wantsHint} onClick={reply ? again : () => setWantsHint(!wantsHint)}>
          {reply ? t("Again") : t("Hint")}
        </button>
        {/* The second click of a double click would skip the next step. */}
        <button type="button" className={reply ? "primary" : undefined} onClick={({ detail }) => detail !== 2 && turn(1)}>
          {reply ? t("Next") : t("Skip")}
        </button>
      </footer>
    </div>
  );
}

interface PredictionProps extends Omit<TaskProps, "reply" | "children">, Pick<StepProps, "answer" | "give"> {
  options: string[];
  /** The index of the option that the run bears out. */
  right: number;
  /** What really happened. It is told whatever the student has guessed. */
  truth: Pick<Reply, "text" | "bitcoin">;
}

/** A task whose answer is the index of an option. Any other answer reveals the truth without a verdict. */
export function Prediction({ options, right, truth, answer, give, ...task }: PredictionProps): ReactNode {
  const guess = options.findIndex((_, index) => `${index}` === answer);
  const isWrong = guess !== -1 && guess !== right;
  const title = isWrong ? t("Actually: {answer}", { answer: options[right] }) : guess === right ? t("Right") : options[right];
  const isBusy = answer !== undefined && task.isBusy;
  return (
    <Task {...task} advance={() => give("")} text={isBusy && guess !== -1 ? t("Your guess: {answer}. Now watch …", { answer: options[guess] }) : task.text} isBusy={isBusy} reply={answer !== undefined && !isBusy && { ...truth, title, isWrong }}>
      {answer === undefined &&
        options.map((option, index) => (
          <button key={index} type="button" onClick={() => give(`${index}`)}>
            {option}
          </button>
        ))}
    </Task>
  );
}
