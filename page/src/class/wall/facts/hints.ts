// SPDX-License-Identifier: Apache-2.0
// What the wall suggests when nothing happens.
import type { ClassState, Wall } from "#messages/class";
import type { Event } from "#messages/run";
import { t } from "../../../language/language";
import { endTask, firstTaskOf } from "../../tasks";
import type { Scene } from "./chains";
import { attemptsOf, contestsIn } from "./cheats";
import { cutOf } from "./cut";
import { publicationsOf } from "./race";

/** A hint comes when nothing has happened for this long, by the clock of the class. */
export const patienceSeconds = 25;

/** Each fits one line of the picture. */
export const hints = {
  bank: t("Nobody has paid yet. Choose a classmate, and pay."),
  pay: t("Nobody is paying. Choose a classmate in your wallet, and pay."),
  mine: t("Nobody is mining. Open “Mine”, and press “Mine steadily”."),
  cheat: t("Nobody is cheating. Open “Cheat” on your phone, and try one."),
  cut: t("The network is not cut yet. Teacher: press “Cut in two”."),
  side: t("On one side nobody is mining. Open “Mine” there too."),
  heal: t("Both sides have blocks of their own. Teacher: press “Heal all links”."),
  lead: t("Nobody leads a team. Pay somebody, and then open “Cheat”."),
  join: t("With less than half of the mining, a team seldom wins. Who joins?"),
  publish: t("The team is ahead. Its leader can publish the chain now."),
};

export const isCut = ({ cuts, students }: ClassState): boolean => cuts.length > 0 || students.some(({ isBeyondSplit }) => isBeyondSplit);

type Hint = keyof typeof hints;

const needsBlock = (scene: Scene): boolean => attemptsOf(scene.run).map(contestsIn(scene)).some(({ stage }) => stage === "open");

function cutHint(scene: Scene, state: ClassState): Hint | null {
  const cut = cutOf(scene, isCut(state));
  if (!cut) return isCut(state) ? null : "cut";
  if (cut.stage !== "cut") return null;
  if (cut.sides.every(({ blocks }) => blocks.length > 0)) return "heal";
  return cut.sides.some(({ students }) => !students.some((who) => scene.moment.mining[who])) ? "side" : null;
}

/** After a publication the picture shows the result, and the class talks about it. */
function teamHint(scene: Scene, { team, endedTeam }: Wall): Hint | null {
  const { run, moment } = scene;
  if (!team) return endedTeam || publicationsOf(scene).length === 0 ? "lead" : null;
  const classHeight = Math.max(...moment.tips.map((tip) => run.blocks[tip].height));
  if (team.height > classHeight) return "publish";
  return team.share < 500 ? "join" : null;
}

/** `since` is the time at which the task began, or at which a team last began or ended. */
export function hintOf(scene: Scene, wall: Wall, since: number): Hint | null {
  const { run, moment } = scene;
  const { task, isPaused, bankPayments } = wall.state;
  const lacks = (...kinds: Event["kind"][]): boolean =>
    run.now - Math.max(since, run.events.findLast(({ kind }) => kinds.includes(kind))?.at ?? 0) >= patienceSeconds;
  if (isPaused || task === endTask || !lacks()) return null;
  if (task < firstTaskOf.wallet) return bankPayments.length === 0 ? "bank" : null;
  if (task < firstTaskOf.mining) return lacks("paid") ? "pay" : null;
  if (task === firstTaskOf.cheats && lacks("cheat") && !needsBlock(scene)) return "cheat";
  if (!moment.mining.includes(true) && lacks("rests", "mined")) return "mine";
  if (task < firstTaskOf.cut || !lacks("fault")) return null;
  return task === firstTaskOf.cut ? cutHint(scene, wall.state) : teamHint(scene, wall);
}
