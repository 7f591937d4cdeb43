// SPDX-License-Identifier: Apache-2.0
// The frame of a phone's page: who and where the student is, and which part of the lesson it shows.
import { useEffect, useState, type ReactNode } from "react";
import type { PhoneView } from "#messages/class";
import { plural, t } from "../../language/language";
import { LanguageMenu } from "../../language/menu";
import { rich } from "../../language/rich";
import { amountText } from "../../moment";
import { Problem } from "../../problem";
import type { Device } from "../device";
import { endTask, firstTaskOf } from "../tasks";
import { useWakeLock } from "./browser";
import { Ending } from "./ending";
import { Join } from "./join";
import { Lesson, noConnection } from "./lesson";
import { MoveAway } from "./move";
import type { ScreenProps } from "./parts";
import { Ticker } from "./ticker";

const refreshMilliseconds = 200;
/** A server of many classes has this page under /join/, and keeps its address. */
const hasFixedAddress = location.pathname.endsWith("/join/");

function useView(device: Device): [PhoneView, () => void] {
  const [view, setView] = useState(() => device.view());
  useEffect(() => {
    const timer = setInterval(() => setView((before) => (device.failure ? { ...before } : device.view())), refreshMilliseconds);
    return () => clearInterval(timer);
  }, [device]);
  return [view, () => setView(device.failure ? { ...view } : device.view())];
}

function Header({ name, screen }: { name?: string; screen?: ScreenProps }): ReactNode {
  const ledger = screen && screen.status.task >= firstTaskOf.wallet && screen.status.task < endTask && screen.ledger;
  return (
    <header>
      <h1>{name === undefined ? "Bezant" : <bdi>{name}</bdi>}</h1>
      {ledger && (
        <div className="small">
          <b data-balance={ledger.balance}>{amountText(ledger.payable)} BZT</b>
          <p className="soft" data-tip={ledger.tip}>
            {plural("block {height} · {count} neighbour", "block {height} · {count} neighbours", ledger.neighbours.length, { height: ledger.height })}
          </p>
        </div>
      )}
    </header>
  );
}

function Lobby({ view }: { view: PhoneView }): ReactNode {
  const size = plural("The class has {count} student.", "The class has {count} students.", view.students.length);
  return (
    <section className="card" aria-live="polite">
      <h2>{view.isConnected ? t("You are in") : t("Wait a moment")}</h2>
      <p>{view.isConnected ? `${size} ${t("It begins when the teacher starts it.")}` : noConnection}</p>
      <p className="soft small">
        {rich("Your public key begins with {key}.", { key: <code>{view.key.slice(0, 4)}</code> })} {t("Others pay to it. Only your secret key can sign for it.")}
      </p>
    </section>
  );
}

function Stopped({ device }: { device: Device }): ReactNode {
  const advice = device.visits.areKept() ? t("Reload the page. You keep your key.") : t("Reload the page, and join under a new name.");
  return <Problem failure={{ what: t("Bezant has stopped on this device"), advice }}>{null}</Problem>;
}

/** `hasAsked` is true if the device is on its way back to a class. */
export function Phone({ device, ...start }: { device: Device; hasAsked: boolean }): ReactNode {
  const [view, refresh] = useView(device);
  const [hasTyped, setTyped] = useState(false);
  const { ledger, status, denial, isConnected } = view;
  const { visit } = device;
  const self = view.students.findIndex(({ key }) => key === view.key);
  const isIn = self >= 0 && !denial && status !== null;
  const act: ScreenProps["act"] = (action) => {
    const failure = device.act(action);
    refresh();
    return failure;
  };
  const join = (typed: { code: string; name: string }): void => {
    device.join(typed);
    history.replaceState(history.state, "", `#${typed.code}`);
    setTyped(true);
    refresh();
  };
  const screen = self >= 0 && ledger && status ? { view, ledger, status, self, act } : undefined;
  const isOver = screen?.status.task === endTask;
  useWakeLock(isIn && !isOver);
  const move = !isConnected && !denial && !isOver && visit.id !== "" && !hasFixedAddress && <MoveAway visit={visit} />;
  const isWaiting = (start.hasAsked || hasTyped) && !denial;
  // A change of language reloads the page. That needs the server, and a browser that keeps the key.
  const canReload = visit.id === "" || (device.visits.areKept() && (isConnected || denial !== undefined));
  return (
    <div className="phone">
      <Header name={isIn || isOver ? view.students[self].name : undefined} screen={isIn ? screen : undefined} />
      {device.failure ? (
        <main>
          <Stopped device={device} />
        </main>
      ) : isIn && screen && !isOver ? (
        <Lesson {...screen}>{move}</Lesson>
      ) : (
        <main>
          {screen && isOver && <Ending {...screen} />}
          {isIn && !isOver && <Lobby view={view} />}
          {!isIn && <Join visit={visit} isKept={device.visits.areKept()} denial={denial} isWaiting={isWaiting} join={join} />}
          {move}
        </main>
      )}
      <footer>{canReload && <LanguageMenu />}</footer>
      {isIn && !isOver && <Ticker screen={screen} isReloaded={start.hasAsked} />}
    </div>
  );
}
