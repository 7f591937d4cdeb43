// SPDX-License-Identifier: Apache-2.0
// The page on a student's phone.
import type { Failure } from "#messages/run";
import "../../style.css";
import "./phone.css";
import { t } from "../../language/language";
import { Problem } from "../../problem";
import { openRoot } from "../../root";
import { recall, remember } from "../../storage";
import { Simulator } from "../../worker/simulator";
import { Device } from "../device";
import { MoveIn } from "./move";
import { cableAt, readFragment } from "./moving";
import { Phone } from "./phone";
import { firstVisit, type Storage, type Ticket } from "./visits";

const storage: Storage = {
  get: (name) => recall("localStorage", `bezant-class-${name}`),
  set: (name, text) => remember("localStorage", `bezant-class-${name}`, text),
};
/** Has the fragment that brought a key until the student has answered, so that a reload does not lose it. */
const offerKey = "bezant-class-offer";

/** A key leaves the address at once. */
function takeFragment(): { code: string; ticket: Ticket | null } {
  const { code, ticket } = readFragment(location.hash);
  if (ticket) remember("sessionStorage", offerKey, location.hash);
  history.replaceState(history.state, "", `#${code}`);
  const offered = ticket ?? readFragment(recall("sessionStorage", offerKey) ?? "").ticket;
  return { code, ticket: offered?.code === code ? offered : null };
}

const { code, ticket } = takeFragment();
// A browser does not load a page again for an address that differs only after the #, as that of the next class does.
addEventListener("hashchange", () => {
  takeFragment();
  location.reload();
});
document.title = t("Bezant: the class");
const show = openRoot();
show(<p className="soft phone">{t("Bezant loads …")}</p>);

function fail(failure: Failure): void {
  show(
    <main className="phone">
      <Problem failure={failure}>{null}</Problem>
    </main>,
  );
}

function enter(device: Device, brought: Ticket | null): void {
  remember("sessionStorage", offerKey, null);
  if (brought && brought.seed !== device.visit.seed) device.visits.keep(firstVisit(brought), []);
  const hasAsked = brought !== null || device.visit.id !== "";
  if (hasAsked) device.join(brought ?? undefined);
  show(<Phone device={device} hasAsked={hasAsked} />);
}

async function start(): Promise<void> {
  const bytes = await fetch("phone.wasm")
    .then((response) => (response.ok ? response.arrayBuffer() : null))
    .catch(() => null);
  if (!bytes) return fail({ what: t("Bezant has not loaded"), advice: t("Check your network, and reload the page.") });
  const device = new Device(await Simulator.start(await WebAssembly.compile(bytes)), cableAt(location.href), storage, code);
  if (!ticket) return enter(device, null);
  show(
    <div className="phone">
      <header>
        <h1>Bezant</h1>
      </header>
      <main>
        <MoveIn ticket={ticket} here={device.visit} answer={(isTaken) => enter(device, isTaken ? ticket : null)} />
      </main>
    </div>,
  );
}

start().catch((error: unknown) => {
  console.warn(error);
  const advice = t("It needs iOS 16, Chrome 97 or Firefox 102, or a later one, and no lockdown mode. You can share a classmate's phone.");
  fail({ what: t("Bezant does not start in this browser"), advice });
});
