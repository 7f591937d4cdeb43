// SPDX-License-Identifier: Apache-2.0
// The lab's screen: the stages above, handout or results on the left, and the code on the right.
import { type ReactNode, useEffect, useSyncExternalStore } from "react";
import { Logo, ThemeSwitch } from "../../src/header";
import { ConsoleSheet } from "./console";
import { type Desk, firstSimulatedStage } from "./desk";
import { EditorBox } from "./editor";
import { FileButtons, StorageTrouble } from "./files";
import { Handout, stages, turnTo } from "./handout";
import { Results, statusWords } from "./results";
import { type FileName, starter } from "./starter";
import type { Store } from "./store";
import { Watch } from "./watch";
import "./lab.css";

function useStore<State>(store: Store<State>): State {
  return useSyncExternalStore(store.subscribe, store.state);
}

function Tabs<Name extends string>({ names, chosen, choose }: { names: Name[]; chosen: Name; choose: (name: Name) => void }): ReactNode {
  return names.map((name) => (
    <button type="button" key={name} aria-pressed={name === chosen} onClick={() => choose(name)}>
      {name}
    </button>
  ));
}

function Stages({ desk }: { desk: Desk }): ReactNode {
  const { stage } = useStore(desk);
  const { results } = useStore(desk.tester);
  const { text } = useStore(desk.work);
  return (
    <nav className="lab-stages" aria-label="Stages">
      {stages.map(({ number, title }) => {
        const status = results[number]?.status;
        const isOutdated = results[number]?.source !== text;
        return (
          <button key={number} data-status={status} aria-current={number === stage && "step"} onClick={() => desk.chooseStage(number)}>
            <span className="lab-sign">{status === "passed" && !isOutdated ? "✓" : status === "failed" ? "✕" : number}</span> {title}
            {status && <span className="unseen"> {statusWords[status]}{isOutdated && " with earlier code"}</span>}
          </button>
        );
      })}
    </nav>
  );
}

function Reading({ desk }: { desk: Desk }): ReactNode {
  const { stage, side } = useStore(desk);
  const { results, failure } = useStore(desk.tester);
  const { text } = useStore(desk.work);
  const result = results[stage];
  return (
    <div className="card lab-pane">
      <div className="lab-tabs">
        <Tabs names={["Handout", "Results", "Console"]} chosen={side} choose={(other) => desk.choose({ side: other })} />
      </div>
      <p className="unseen" role="status">
        {result && `Stage ${stage} ${statusWords[result.status]}. ${result.failure?.what ?? ""}`}
      </p>
      <div className="lab-sheets">
        <Handout isShown={side === "Handout"} />
        <section className="lab-text lab-results" aria-label="Results" tabIndex={0} data-shown={side === "Results"}>
          {failure && (
            <p className="mistake" role="alert">
              <b>{failure.what}</b> {failure.advice}
            </p>
          )}
          <Results stage={stage} result={result} source={text} goTo={desk.goTo}>
            {stage < stages.length && <button onClick={() => desk.chooseStage(stage + 1, "Handout")}>Read stage {stage + 1}</button>}
            {stage >= firstSimulatedStage && <button onClick={() => desk.watch(firstSimulatedStage)}>Watch your ten nodes</button>}
          </Results>
        </section>
        <ConsoleSheet console={desk.console} run={desk.runLines} isShown={side === "Console"} />
      </div>
    </div>
  );
}

function Writing({ desk }: { desk: Desk }): ReactNode {
  const { stage, file, seed } = useStore(desk);
  const { isRunning } = useStore(desk.tester);
  const files = Object.keys(starter) as FileName[];
  return (
    <section className="card lab-pane" aria-label="Code">
      <div className="lab-tabs">
        <Tabs names={files} chosen={file} choose={(other) => desk.choose({ file: other })} />
        <p className="soft small" id="editor-keys">
          {file === "node.py" ? "Esc, then Tab leaves the editor" : "You can only read this file"}
        </p>
      </div>
      <div className="lab-sheets">
        {files.map((name) => (
          <EditorBox key={name} editor={desk.editors[name]} isShown={name === file} />
        ))}
      </div>
      <div className="lab-row lab-actions">
        <button type="button" className="primary" onClick={isRunning ? desk.tester.stop : () => void desk.test()}>
          {isRunning ? "Stop" : `Test stage ${stage}`}
        </button>
        <button type="button" aria-disabled={isRunning} onClick={() => void desk.test(stages.map(({ number }) => number))}>
          Test all
        </button>
        {stage >= firstSimulatedStage && <button onClick={() => desk.watch()}>Watch stage {stage}</button>}
        <label>
          Seed{" "}
          <input
            inputMode="numeric"
            placeholder="random"
            maxLength={18}
            value={seed}
            onChange={({ target }) => desk.choose({ seed: target.value.replace(/\D/g, "") })}
          />
        </label>
      </div>
    </section>
  );
}

export function Lab({ desk }: { desk: Desk }): ReactNode {
  const { viewing } = useStore(desk);
  const { trouble } = useStore(desk.work);
  useEffect(() => {
    // The handout's pictures move its headings when they load.
    const pictures = Promise.allSettled(Array.from(document.images, (image) => image.decode()));
    void pictures.then(() => desk.state().stage > 1 && turnTo(desk.state().stage));
  }, [desk]);
  return (
    <>
      {viewing && <Watch viewing={viewing} close={desk.endViewing} />}
      <div className="lab" data-shown={!viewing}>
        <header className="lab-row lab-header">
          <h1>
            <Logo /> Bezant <span className="soft">Write your own node</span>
          </h1>
          {!trouble && <p className="soft small">This browser keeps your work</p>}
          <FileButtons work={desk.work} />
          <ThemeSwitch />
        </header>
        <Stages desk={desk} />
        <StorageTrouble work={desk.work} />
        <main>
          <Reading desk={desk} />
          <Writing desk={desk} />
        </main>
      </div>
    </>
  );
}
