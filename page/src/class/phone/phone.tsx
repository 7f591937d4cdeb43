// SPDX-License-Identifier: Apache-2.0
// The frame of a phone's page: who and where the student is, the task, and the screens.
import { useEffect, useState, type ReactNode } from "react";
import { Boundary } from "../../boundary";
import { Problem } from "../../problem";
import { remember } from "../../storage";
import { counted } from "../../texts";
import type { Device } from "../device";
import type { PhoneView } from "../protocol";
import { firstTaskOf, tasks } from "../tasks";
import { ChainScreen } from "./chain";
import { CheatScreen } from "./cheat";
import { Join } from "./join";
import { MineScreen } from "./mine";
import type { ScreenProps } from "./parts";
import { BankScreen, WalletScreen } from "./wallet";

const refreshMilliseconds = 200;

const screens = [
  { title: "Wallet", Screen: WalletScreen, task: firstTaskOf.wallet },
  { title: "Mine", Screen: MineScreen, task: firstTaskOf.mining },
  { title: "Chain", Screen: ChainScreen, task: firstTaskOf.wallet },
  { title: "Cheat", Screen: CheatScreen, task: firstTaskOf.cheats },
];

function useView(device: Device): [PhoneView, () => void] {
  const [view, setView] = useState(() => device.view());
  useEffect(() => {
    const timer = setInterval(() => setView((before) => (device.failure ? { ...before } : device.view())), refreshMilliseconds);
    return () => clearInterval(timer);
  }, [device]);
  return [view, () => setView(device.failure ? { ...view } : device.view())];
}

function Lesson(props: ScreenProps): ReactNode {
  const { status, ledger, view } = props;
  const [chosen, choose] = useState("Wallet");
  const [seenRefusals, setSeenRefusals] = useState(0);
  const open = screens.filter(({ task }) => task <= status.task);
  const shown = open.find(({ title }) => title === chosen) ?? open.at(0);
  const Screen = shown?.Screen ?? BankScreen;
  const unseen = shown?.title === "Chain" ? 0 : ledger.refusals - seenRefusals;
  const task = tasks[status.task - 1];
  const trouble = view.isConnected ? status.isPaused && "The teacher has paused the class." : "No connection. Your key and your ledger are safe, and the phone tries again.";
  return (
    <>
      <main>
        <section className={trouble ? "card task second" : "card task first"} aria-live="polite">
          <h2 className="soft small">
            Task {status.task} of {tasks.length}: {task.title}
          </h2>
          <p>{trouble || task.text}</p>
        </section>
        <Boundary name="This screen" shows={Screen}>
          <Screen {...props} />
        </Boundary>
      </main>
      {shown && (
        <nav aria-label="Screens">
          {open.map(({ title }) => (
            <button
              type="button"
              key={title}
              aria-current={title === shown.title ? "page" : undefined}
              onClick={() => {
                if (title === "Chain" || shown.title === "Chain") setSeenRefusals(ledger.refusals);
                choose(title);
                window.scrollTo(0, 0);
              }}
            >
              {title}
              {title === "Chain" && unseen > 0 && <small className="impossible"> {unseen} refused</small>}
            </button>
          ))}
        </nav>
      )}
    </>
  );
}

export function Phone({ device, code, isBack }: { device: Device; code: string; isBack: boolean }): ReactNode {
  const [view, refresh] = useView(device);
  const [hasAsked, setAsked] = useState(isBack);
  const { ledger, status, denial, isConnected } = view;
  const self = view.students.findIndex(({ key }) => key === view.key);
  const isIn = self >= 0 && !denial && status !== null;
  useEffect(() => {
    if (isConnected) remember("localStorage", "bezant-class-joined", device.visit().code);
  }, [device, isConnected]);
  const act: ScreenProps["act"] = (action) => {
    const failure = device.act(action);
    refresh();
    return failure;
  };
  const join = (visit: { code: string; name: string }): void => {
    device.join(visit);
    setAsked(true);
    refresh();
  };
  return (
    <div className="phone">
      <header>
        <h1>{isIn ? <bdi>{view.students[self].name}</bdi> : "Bezant"}</h1>
        {isIn && ledger && status.task >= firstTaskOf.wallet && (
          <p className="soft small" data-tip={ledger.tip}>
            block {ledger.height} · {counted(ledger.neighbours.length, "neighbour")}
          </p>
        )}
      </header>
      {device.failure ? (
        <main>
          <Problem failure={{ what: "Bezant has stopped on this device", advice: "Reload the page. You keep your key." }}>{null}</Problem>
        </main>
      ) : isIn && ledger ? (
        <Lesson view={view} ledger={ledger} status={status} self={self} act={act} />
      ) : (
        <main>
          {isIn ? (
            <section className="card" aria-live="polite">
              <h2>{isConnected ? "You are in" : "No connection"}</h2>
              <p>
                {isConnected ? `The class has ${counted(view.students.length, "student")}. It begins when the teacher starts it.` : "The phone tries again."}
              </p>
              <p className="soft small">
                Your public key begins with <code>{view.key.slice(0, 8)}</code>. Others pay to it. Only this device can sign for it.
              </p>
            </section>
          ) : (
            <Join code={code || device.visit().code} name={device.visit().name} denial={denial} isWaiting={hasAsked && !denial} join={join} />
          )}
        </main>
      )}
    </div>
  );
}
