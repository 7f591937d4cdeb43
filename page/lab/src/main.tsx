// SPDX-License-Identifier: Apache-2.0
import "../../src/style.css";
import { openRoot } from "../../src/root";
import { Desk } from "./desk";
import { Lab } from "./lab";
import { prepareWorker } from "./node_worker";

const desk = new Desk();
const shortcuts = new Map([
  ["Enter", () => (document.activeElement?.closest(".lab-console") ? desk.runLines() : void desk.test())],
  ["s", desk.work.save],
]);

function press(event: KeyboardEvent): void {
  const action = (event.ctrlKey || event.metaKey) && !event.altKey && shortcuts.get(event.key);
  if (!action) return;
  event.preventDefault();
  event.stopPropagation();
  action();
}

addEventListener("keydown", press, { capture: true });
openRoot()(<Lab desk={desk} />);
prepareWorker();
