// SPDX-License-Identifier: Apache-2.0
// The six tasks of a lesson. docs/class.md has the plan.
import { t } from "../language/language";

export interface Task {
  title: string;
  /** What the students do. Phones and wall show it. */
  text: string;
}

export const tasks: Task[] = [
  { title: t("The bank"), text: t("Pay a classmate through the bank. Then watch your balance: who decides what you have?") },
  { title: t("Pay without a bank"), text: t("Pay someone far away. Watch the wall: who hears of it first? Does the money arrive?") },
  { title: t("Mine"), text: t("A payment counts once it is in a block. Try a few nonces by hand, then mine steadily.") },
  { title: t("Cheat"), text: t("Nobody is in charge. So try to cheat, and see who stops you.") },
  { title: t("Cut the network"), text: t("Go on paying and mining while the teacher cuts the network. What is left of it after the healing?") },
  { title: t("Take a payment back"), text: t("One of you pays, and then leads a team that mines in secret. Can the team undo the payment?") },
];

export const taskHeading = (task: number): string => t("Task {task} of {tasks}: {title}", { task, tasks: tasks.length, title: tasks[task - 1].title });

/** From which task on something is there. Tasks count from 1. */
export const firstTaskOf = { wallet: 2, mining: 3, cheats: 4, cut: 5, team: 6 };

/** The lesson is over: nobody mines, and phones and wall show what has happened. It has no entry in `tasks`. */
export const endTask = 7;
