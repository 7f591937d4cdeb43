// SPDX-License-Identifier: Apache-2.0
import { blockNames, type Run } from "../../moment";
import type { ByBlock } from "../../protocol";
import { type Fork, firstFork, firstRound, nameOf } from "../facts";
import { classroom, lesson } from "../lesson";

/** With this seed two blocks compete. */
const choice = classroom(1);

function withFork(run: Run, other: string, text: (fork: Fork, names: ByBlock<string>) => string): string {
  const found = firstFork(run);
  return found ? text(found, blockNames(run.blocks)) : other;
}

export const fork = lesson("A fork", "Why two valid blocks can compete, and how all agree again without a referee.", [
  {
    text: (run) =>
      withFork(run, "Sometimes two participants find a block at almost the same time.", ({ winner, loser }, names) => {
        const [one, other] = [winner, loser].map((block) => nameOf(run, run.blocks[block].miner));
        return (
          `${one} finds block ${names[winner]}, and ${other} finds block ${names[loser]}, before one has heard of ` +
          "the other. Each participant keeps the block that it gets first."
        );
      }),
    scene: {
      label: "Show the fork",
      choice,
      view: "network",
      find: (run) => {
        const found = firstFork(run);
        return found ? { at: found.at, selection: null } : null;
      },
    },
    lookFor: "Two colours, and the names of two blocks beside the participants.",
    question: "Which of the two blocks is the right one?",
    answer: "Both are valid. Nobody can say which was first, because messages take time. So the next block decides.",
  },
  {
    text: "The next block is built on one of the two. This branch now has more work, and everybody changes to it.",
    scene: {
      label: "Show who has won",
      choice,
      view: "chain",
      find: (run) => {
        const found = firstFork(run);
        return found ? { at: found.decided, selection: { kind: "block", number: found.loser } } : null;
      },
    },
    lookFor: "The block with the dashed border. It is stale now.",
    question: "What happens to the payments in the stale block?",
    answer:
      "Nothing is lost. Those that are not in the other branch wait again, and get into a later block. Only the " +
      "finder loses something: its reward.",
  },
  {
    text: "Now make a larger fork yourself. Cut the network in two, and both sides go on alone.",
    scene: {
      label: "Go to the start, with Alice chosen",
      choice,
      view: "network",
      find: firstRound,
    },
    task:
      "Choose “a minute”, open “Cut off a group”, choose Alice, Bob, Carol, Grace and Heidi, and cut them off. Play " +
      "until both sides have found blocks. Then heal the network.",
    lookFor: "The chain view: two branches grow, and one of them ends when the network is whole again.",
    question: "A shop on the losing side was paid during the cut. What should it have done?",
    answer:
      "Wait. The payment may be undone if the payer has spent the same coin on the other side. Blocks that come much " +
      "more slowly than usual are a warning.",
  },
]);
