// SPDX-License-Identifier: Apache-2.0
// A running lesson: the task, and the screens.
import { useLayoutEffect, useState, type ReactNode } from "react";
import { Boundary } from "../../boundary";
import { firstTaskOf, tasks } from "../tasks";
import { ChainScreen } from "./chain";
import { CheatScreen } from "./cheat";
import { MineScreen } from "./mine";
import type { ScreenProps } from "./parts";
import { BankScreen, WalletScreen } from "./wallet";

/** A screen is there from `task` on, and the tasks in `opensWith` begin on it. */
const screens = [
  { title: "Wallet", Screen: WalletScreen, task: firstTaskOf.wallet, opensWith: [firstTaskOf.wallet] },
  { title: "Mine", Screen: MineScreen, task: firstTaskOf.mining, opensWith: [firstTaskOf.mining, firstTaskOf.cut] },
  { title: "Chain", Screen: ChainScreen, task: firstTaskOf.wallet, opensWith: [] },
  { title: "Cheat", Screen: CheatScreen, task: firstTaskOf.cheats, opensWith: [firstTaskOf.cheats, firstTaskOf.team] },
];

export const noConnection = "No connection. The phone tries again. Keep this tab open, and do not reload it.";

const sides = [
  { look: "first", text: "The network is cut. You are on the blue side." },
  { look: "second", text: "The network is cut. You are on the orange side." },
];

function TaskCard({ view, status }: ScreenProps): ReactNode {
  const task = tasks[status.task - 1];
  const trouble = view.isConnected ? status.isPaused && "The teacher has paused the class." : noConnection;
  const side = view.isConnected && status.task === firstTaskOf.cut && status.side !== null && sides[status.side];
  return (
    <section className={trouble ? "card task second" : "card task first"} aria-live="polite">
      <h2 className="soft small">
        Task {status.task} of {tasks.length}: {task.title}
      </h2>
      <p>{trouble || task.text}</p>
      {side && <p className={`own-side ${side.look}`}>{side.text}</p>}
    </section>
  );
}

/** The children stand between the task and the screen. */
export function Lesson({ children, ...props }: ScreenProps & { children: ReactNode }): ReactNode {
  const { status, ledger } = props;
  const [chosen, choose] = useState({ task: status.task, title: "" });
  const [seenRefusals, setSeenRefusals] = useState(0);
  if (chosen.task !== status.task) choose({ task: status.task, title: "" });
  useLayoutEffect(() => {
    window.scrollTo(0, 0);
  }, [chosen]);
  const open = screens.filter(({ task }) => task <= status.task);
  const shown = open.find(({ title }) => title === chosen.title) ?? open.find(({ opensWith }) => opensWith.includes(status.task));
  const Screen = shown?.Screen ?? BankScreen;
  if (shown?.title === "Chain" && seenRefusals !== ledger.refusals) setSeenRefusals(ledger.refusals);
  const unseen = ledger.refusals - seenRefusals;
  return (
    <>
      <main>
        <TaskCard {...props} />
        {children}
        <Boundary name="This screen" shows={Screen}>
          <Screen {...props} />
        </Boundary>
      </main>
      {shown && (
        <nav aria-label="Screens">
          {open.map(({ title }) => (
            <button type="button" key={title} aria-current={title === shown.title ? "page" : undefined} onClick={() => choose({ task: status.task, title })}>
              {title}
              {title === "Chain" && unseen > 0 && <small className="impossible"> {unseen} refused</small>}
            </button>
          ))}
        </nav>
      )}
    </>
  );
}
