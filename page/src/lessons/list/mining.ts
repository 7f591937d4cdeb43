// SPDX-License-Identifier: Apache-2.0
import { totalOf } from "../../chain/owners";
import { amountText } from "../../moment";
import { firstOf, firstRound, nameOf } from "../facts";
import { classroom, lesson } from "../lesson";

const choice = classroom(5);

export const mining = lesson("Mining", "Why blocks take work, who gets new money, and why nobody can plan to win.", [
  {
    text:
      "Miners look for a block whose hash is very small. Nobody can compute such a hash directly. So they try one " +
      "number after the other, the nonce, until it fits.",
    scene: {
      label: "Show the first block",
      choice,
      view: "chain",
      find: (run) => {
        const mined = firstOf(run, "mined");
        return mined ? { at: mined.at + 1.5, selection: { kind: "block", number: mined.block } } : null;
      },
    },
    task: "Compare the hashes of several blocks.",
    lookFor: "How each hash begins.",
    question: "What do all these hashes have in common?",
    answer:
      "They begin with three zeros. Only one attempt in 10,000 gives a hash that is small enough. So each block " +
      "proves that somebody has done about 10,000 attempts.",
  },
  {
    text: (run) => {
      const mined = firstOf(run, "mined");
      if (!mined) return "Whoever finds a block is paid for it.";
      const reward = amountText(totalOf(run.blocks[mined.block].created));
      return `${nameOf(run, mined.who)} found the first block, and gets ${reward} BZT for it.`;
    },
    scene: {
      label: "Show the finder's money",
      choice,
      view: "chain",
      find: (run) => {
        const mined = firstOf(run, "mined");
        return mined ? { at: mined.at + 1.5, selection: { kind: "participant", number: mined.who } } : null;
      },
    },
    lookFor: "The line “reward” in the history.",
    question: "Where does this money come from?",
    answer:
      "10 BZT are new money. The rest are the fees of the payments in the block. This is the only way in which new " +
      "money is made, and the rules say how much.",
  },
  {
    text: "Every attempt has the same chance, whatever came before. Test your luck.",
    scene: {
      label: "Go to the start",
      choice,
      view: "network",
      find: firstRound,
    },
    task: "Choose a participant and press “Mine a block”. Note how long it takes. Take it back, and try another one.",
    lookFor: "The time from your click to the new block.",
    question: "Can a miner know when it will find the next block?",
    answer: "No. The average is known, but each search can take much longer or be over at once, as with dice.",
  },
  {
    text: "What if everybody buys computers that are four times as fast?",
    scene: {
      label: "Make all miners four times as fast",
      choice: classroom(5, "mining.hash_rate=10000"),
      view: "network",
      find: (run) => (run.isOver ? { at: 0, selection: null } : null),
    },
    lookFor: "The squares on the time line. Each block follows its payments sooner.",
    question: "Would blocks stay this fast on a real network?",
    answer:
      "No. Its target becomes harder until a block takes ten minutes again. Then all pay more for their computers, " +
      "and together they earn the same.",
  },
]);
