// SPDX-License-Identifier: Apache-2.0
// The six tasks of a lesson. docs/class.md has the plan.

export interface Task {
  title: string;
  /** What the students do. Phones and wall show it. */
  text: string;
}

export const tasks: Task[] = [
  { title: "The bank", text: "Pay a classmate through the bank. Then watch your balance: who decides what you have?" },
  { title: "Pay without a bank", text: "Pay someone far away. Watch the wall: who hears of it first? Does the money arrive?" },
  { title: "Mine", text: "A payment counts once it is in a block. Try a few nonces by hand, then mine steadily." },
  { title: "Cheat", text: "Nobody is in charge. So try to cheat, and see who stops you." },
  { title: "Cut the network", text: "Go on paying and mining while the teacher cuts the network. What is left of it after the healing?" },
  { title: "Take a payment back", text: "One of you pays, and then leads a team that mines in secret. Can the team undo the payment?" },
];

/** From which task on something is there. Tasks count from 1. */
export const firstTaskOf = { wallet: 2, mining: 3, cheats: 4, cut: 5, team: 6 };

/** The lesson is over: nobody mines, and phones and wall show what has happened. It has no entry in `tasks`. */
export const endTask = 7;
