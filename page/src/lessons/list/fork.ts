// SPDX-License-Identifier: Apache-2.0
import { blockNames } from "../../branches";
import type { Moment, Run } from "../../moment";
import { participantNumber } from "../../numbers";
import type { BlockNumber } from "../../protocol";
import { finalChainOf, headsAt, standingsAt } from "../../standings";
import { originOf } from "../../story/forks";
import { reachText } from "../../story/stories";
import { counted } from "../../texts";
import { firstFork, firstOf, firstWithBranches, momentAt, sceneAt } from "../facts";
import { classroom, type Lesson, type Scene } from "../lesson";

/** With this seed two blocks compete. */
const choice = classroom(1);

const healed = 16;
const cut = classroom(1, [], [
  { kind: "heal", at: healed },
  { kind: "partition", at: 1, participants: [0, 1, 2, 6, 7].map(participantNumber) },
]);

const isSettled = ({ tips }: Moment, [head]: BlockNumber[]): boolean => tips.every((tip) => tip === head);

/** The last moment of the cut, and the head of a branch that loses afterwards. */
function beforeHealing(run: Run): { at: number; loser: BlockNumber } | null {
  const heal = firstOf(run, "fault", ({ fault }) => fault === "heal");
  if (!heal) return null;
  const at = Math.round(heal.at * 1000 - 1) / 1000;
  const heads = headsAt(run, momentAt(run, at));
  const loser = heads.find((head) => !finalChainOf(run).has(head));
  return heads.length === 2 && loser !== undefined ? { at, loser } : null;
}

function afterHealing(run: Run): Scene | null {
  const before = beforeHealing(run);
  const at = before ? firstWithBranches(run, 1, before.at, isSettled) : undefined;
  if (!before || at === undefined) return null;
  const { standings } = standingsAt(run, momentAt(run, at));
  const stale = Array.from(standings.values()).filter((standing) => standing === "stale").length;
  if (standings.get(before.loser) !== "stale") return null;
  return { at, selection: { kind: "block", number: before.loser }, facts: `Now ${counted(stale, "block")} ${stale === 1 ? "is" : "are"} stale.` };
}

export const fork: Lesson = {
  title: "A fork",
  goal: "Why two valid blocks can compete, and how all agree again without a referee.",
  steps: [
    {
      label: "Show the fork",
      choice,
      view: "network",
      find: (run: Run): Scene | null => {
        const found = firstFork(run);
        return found ? { at: found.at, facts: originOf(run, blockNames(run), found.rivals[0], found.rivals[1]) } : null;
      },
      text: "Each participant keeps the block that it gets first.",
      question: "Which of the two is the right one?",
      answer: "Both are valid. The participants cannot tell which was first, because messages take time. So more work must decide.",
    },
    {
      label: "Show who has won",
      choice,
      view: "chain",
      find: (run: Run): Scene | null => {
        const found = firstFork(run);
        if (!found) return null;
        const [head] = headsAt(run, momentAt(run, found.decided));
        const names = blockNames(run);
        return {
          at: found.decided,
          selection: { kind: "block", number: found.loser },
          facts: `All follow block ${names[head]} now. Block ${names[found.loser]} is stale.`,
        };
      },
      text: "Everybody changes to the branch with more work.",
      question: "What happens to the payments in a stale block?",
      answer: "Those that are not in the other branch wait again, unless their coins are spent there. The finder loses its reward.",
    },
    {
      label: "Show the two sides",
      choice: cut,
      view: "chain",
      find: (run: Run): Scene | null => {
        const found = beforeHealing(run);
        return found && { at: found.at, facts: reachText(sceneAt(run, found.at)) };
      },
      text: "When the network is cut in two, each side goes on with a branch of its own.",
      question: "Can a side tell that it is cut off?",
      answer: "Not for sure: all its blocks are valid. Blocks that come much more slowly than usual are a warning.",
    },
    {
      label: "Show the healed network",
      choice: cut,
      view: "chain",
      find: afterHealing,
      text: "Once the sides hear each other again, all take the branch with more work.",
      question: "A shop on the losing side was paid during the cut. Is its money safe?",
      answer: "No. If the payer has spent the same coin on the other side, the payment is undone.",
    },
  ],
};
