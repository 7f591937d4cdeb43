// SPDX-License-Identifier: Apache-2.0
// The simulator's page, with the student's node in its runs.
import { type ReactNode, useSyncExternalStore } from "react";
import type { Choice } from "#messages/run";
import { readAddress } from "../../src/address";
import { Workers } from "../../src/channel/workers";
import { Logo, ThemeSwitch } from "../../src/header";
import type { Position } from "../../src/navigation";
import { Page } from "../../src/page";
import { Problem } from "../../src/problem";
import { replaceChannel } from "../../src/program";
import { Session } from "../../src/session";
import type { Place } from "../../src/view";
import { prepareWorker, workerWith } from "./node_worker";
import { Store } from "./store";

/** The runs of one version of node.py, and the student's place in them. No address names it, since a link would lack the node. */
export class Viewing extends Store<Position> {
  readonly session = new Session();
  private readonly open = new AbortController();

  constructor(source: string, stage: number, seed: string) {
    super({ ...readAddress(""), isLoading: false, isRefused: false });
    const workers = new Workers(async () => {
      const worker = await workerWith({ source }, this.open.signal);
      await worker.ask(`api/view?stage=${stage}&seed=${seed}`);
      prepareWorker();
      return worker;
    });
    replaceChannel(workers);
    void this.begin();
  }

  readonly move = (place: Partial<Place>): void => this.change(place);

  async restart(choice: Choice, at: number | null = null): Promise<void> {
    this.change({ isLoading: true });
    await this.session.begin(choice, { at, plays: !matchMedia("(prefers-reduced-motion: reduce)").matches });
    const { selection } = this.current;
    this.change({ isLoading: false, followed: null, selection: selection?.kind === "participant" ? selection : null });
  }

  close(): void {
    this.session.state().shown?.player.end();
    this.session.close();
    this.open.abort();
  }

  private async begin(): Promise<void> {
    await this.session.open();
    const { start } = this.session.state();
    if (start?.kind === "simulation") await this.restart(start.choice);
  }
}

/** The title takes the focus, because on a button the space key would not pause the run. */
const takeFocus = (title: HTMLElement | null): void => title?.focus();

const tabs = [
  ["network", "Network"],
  ["chain", "Chain"],
] as const;

export function Watch({ viewing, close }: { viewing: Viewing; close: () => void }): ReactNode {
  const { session } = viewing;
  const { shown, failure } = useSyncExternalStore(session.subscribe, session.state);
  const { view } = useSyncExternalStore(viewing.subscribe, viewing.state);
  const header = (
    <header className="header">
      <h1 className="lab-arrival" tabIndex={-1} ref={takeFocus}>
        <Logo /> Bezant
      </h1>
      <p className="scenario">{shown?.run.world.scenario}</p>
      <nav aria-label="Views">
        {tabs.map(([name, title]) => (
          <button key={name} data-title={title} aria-current={name === view ? "page" : undefined} onClick={() => viewing.move({ view: name })}>
            {title}
          </button>
        ))}
      </nav>
      <div className="tools">
        <button type="button" className="primary" onClick={close}>
          Back to your code
        </button>
        <ThemeSwitch />
      </div>
    </header>
  );
  return (
    <>
      {shown ? (
        <Page session={session} navigation={viewing} shown={shown} header={header} />
      ) : (
        <div className="frame">
          {header}
          <main className="waiting soft">Your nodes start …</main>
        </div>
      )}
      {failure && (
        <Problem failure={failure}>
          <button type="button" onClick={shown ? () => session.forgetFailure() : close}>
            Close
          </button>
        </Problem>
      )}
    </>
  );
}
