// SPDX-License-Identifier: Apache-2.0
// What the last test of a stage has found.
import type { ReactNode } from "react";
import type { Mistake, Rule, Spot } from "#messages/lab";
import type { Result } from "./tester";
import "./results.css";

export const statusWords = { running: "is being tested …", passed: "has passed", failed: "has failed", stopped: "was stopped" };

/** The judge writes names of the protocol in backticks. */
const withCode = (text: string): ReactNode => text.split(/`([\w.]+)`/).map((part, at) => (at % 2 ? <code key={at}>{part}</code> : part));

function RuleRow({ name, cases, passed, failed }: Rule): ReactNode {
  const untried = ["untried", "", passed > 0 ? `${passed} of ${cases} so far` : "not yet tried"];
  const [status, sign, words] = failed > 0 ? ["failed", "✕", "failed"] : passed === cases ? ["passed", "✓", "passed"] : untried;
  return (
    <li data-status={status}>
      <span className="lab-sign" aria-hidden="true">
        {sign}
      </span>
      <span>{withCode(name)}</span>
      <span className="soft small">{words}</span>
    </li>
  );
}

function Rules({ title, rules }: { title: string; rules: Rule[] }): ReactNode {
  if (rules.length === 0) return null;
  return (
    <>
      <h3>{title}</h3>
      <ul className="lab-rules">
        {rules.map((rule) => (
          <RuleRow key={rule.name} {...rule} />
        ))}
      </ul>
    </>
  );
}

function Progress({ rules }: { rules: Rule[] }): ReactNode {
  const sum = (count: "cases" | "passed"): number => rules.reduce((total, rule) => total + rule[count], 0);
  const percent = Math.round((100 * sum("passed")) / (sum("cases") || 1));
  return (
    <div className="lab-progress" role="progressbar" aria-label="Cases passed" aria-valuenow={percent}>
      <div style={{ width: `${percent}%` }} />
    </div>
  );
}

function Explanation({ mistake, children }: { mistake: Mistake; children: ReactNode }): ReactNode {
  const { name, what, rule, history } = mistake;
  return (
    <>
      <div className="mistake" data-name={name}>
        <p className="mistake-what" title={name}>
          {withCode(what)}
        </p>
        <p>{withCode(rule)}</p>
        {children}
      </div>
      {history.length > 0 && <h3>What happened</h3>}
      {history.length > 0 && <pre className="mistake-history">{history.join("\n")}</pre>}
    </>
  );
}

/** The log of the history that is shown, if there is one. Otherwise the last lines of the whole test. */
function Log({ failure, log }: Result): ReactNode {
  const text = failure && (failure.log || failure.history.length > 0) ? failure.log : log.trimEnd().split("\n").slice(-20).join("\n");
  return (
    <>
      <h3>The end of your node's log</h3>
      {text ? <pre className="lab-log">{text}</pre> : <p className="soft">{withCode("The log is empty. `plumbing.log` writes to it, as `print` would.")}</p>}
    </>
  );
}

interface Props {
  stage: number;
  result?: Result;
  /** The present text of node.py. */
  source: string;
  goTo: (spot: Spot) => void;
  /** What the student can do after a pass. */
  children: ReactNode;
}

export function Results({ stage, result, source, goTo, children }: Props): ReactNode {
  if (!result) return <p className="soft">Stage {stage} is not tested yet. Press “Test stage {stage}”, or Ctrl+Enter.</p>;
  const { status, summary, seed, rules, failure, spot } = result;
  return (
    <>
      <h2 data-status={status}>
        Stage {stage} {statusWords[status]}
      </h2>
      <p className="soft">
        Seed {seed}
        {status === "passed" && ": "}
        <span className="lab-summary">{status === "passed" && summary}</span>.
        {source !== result.source && " You have changed node.py since."}
      </p>
      {status === "running" && <Progress rules={rules} />}
      {status === "passed" && <p className="lab-row">{children}</p>}
      {failure && (
        <Explanation mistake={failure}>
          {spot && (
            <button type="button" className="mistake-spot" onClick={() => goTo(spot)}>
              <b>Line {spot.line}</b> {spot.message}
            </button>
          )}
        </Explanation>
      )}
      <Log {...result} />
      <Rules title="The rules of this stage" rules={rules.filter(({ isEarlier }) => !isEarlier)} />
      <Rules title="Rules of earlier stages" rules={rules.filter(({ isEarlier }) => isEarlier)} />
    </>
  );
}
