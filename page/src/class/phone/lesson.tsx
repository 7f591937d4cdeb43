// SPDX-License-Identifier: Apache-2.0
// A running lesson: the task, and the screens.
import { useLayoutEffect, useState, type ReactNode } from "react";
import { Boundary } from "../../boundary";
import { plural, t } from "../../language/language";
import { firstTaskOf, taskHeading, tasks } from "../tasks";
import { ChainScreen } from "./chain";
import { CheatScreen } from "./cheat";
import { MineScreen } from "./mine";
import type { ScreenProps } from "./parts";
import { BankScreen, WalletScreen } from "./wallet";

/** A screen is there from `task` on, and the tasks in `opensWith` begin on it. */
const screens = [
  { title: t("Wallet"), Screen: WalletScreen, task: firstTaskOf.wallet, opensWith: [firstTaskOf.wallet] },
  { title: t("Mine"), Screen: MineScreen, task: firstTaskOf.mining, opensWith: [firstTaskOf.mining, firstTaskOf.cut] },
  { title: t("Chain"), Screen: ChainScreen, task: firstTaskOf.wallet, opensWith: [] },
  { title: t("Cheat"), Screen: CheatScreen, task: firstTaskOf.cheats, opensWith: [firstTaskOf.cheats, firstTaskOf.team] },
];

export const noConnection = t("No connection. The phone tries again. Keep this tab open, and do not reload it.");

const sides = [
  { look: "first", text: t("The network is cut. You are on the blue side.") },
  { look: "second", text: t("The network is cut. You are on the orange side.") },
];

function TaskCard({ view, status }: ScreenProps): ReactNode {
  const task = tasks[status.task - 1];
  const trouble = view.isConnected ? status.isPaused && t("The teacher has paused the class.") : noConnection;
  const side = view.isConnected && status.task === firstTaskOf.cut && status.side !== null && sides[status.side];
  return (
    <section className={trouble ? "card task second" : "card task first"} aria-live="polite">
      <h2 className="soft small">
        {taskHeading(status.task)}
      </h2>
      <p>{trouble || task.text}</p>
      {side && <p className={`own-side ${side.look}`}>{side.text}</p>}
      {status.task === firstTaskOf.team && status.endedTeam?.isByRestart && (
        <p className="impossible">{t("The teacher's program was restarted. The team and its secret blocks are lost.")}</p>
      )}
    </section>
  );
}

/** The children stand between the task and the screen. */
export function Lesson({ children, ...props }: ScreenProps & { children: ReactNode }): ReactNode {
  const { status, ledger } = props;
  const [chosen, choose] = useState<{ task: number; screen?: (typeof screens)[number] }>({ task: status.task });
  const [seenRefusals, setSeenRefusals] = useState(0);
  if (chosen.task !== status.task) choose({ task: status.task });
  useLayoutEffect(() => {
    window.scrollTo(0, 0);
  }, [chosen]);
  const open = screens.filter(({ task }) => task <= status.task);
  const shown = open.find((screen) => screen === chosen.screen) ?? open.find(({ opensWith }) => opensWith.includes(status.task));
  const Screen = shown?.Screen ?? BankScreen;
  if (Screen === ChainScreen && seenRefusals !== ledger.refusals) setSeenRefusals(ledger.refusals);
  const unseen = ledger.refusals - seenRefusals;
  return (
    <>
      <main>
        <TaskCard {...props} />
        {children}
        <Boundary name={t("This screen")} shows={Screen}>
          <Screen {...props} />
        </Boundary>
      </main>
      {shown && (
        <nav aria-label={t("Screens")}>
          {open.map((screen, index) => (
            <button type="button" key={index} aria-current={screen === shown ? "page" : undefined} onClick={() => choose({ task: status.task, screen })}>
              {screen.title}
              {screen.Screen === ChainScreen && unseen > 0 && <small className="impossible"> {plural("{count} refused", "{count} refused", unseen)}</small>}
            </button>
          ))}
        </nav>
      )}
    </>
  );
}
