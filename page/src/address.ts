// SPDX-License-Identifier: Apache-2.0
// The address's fragment says what is shown, so that a link shows it again:
// #scenario=classroom&set=seed=7&do=pay:8.5:2:3:100000000&view=chain&at=12.25&participant=3
import { blockNumber, participantNumber, paymentNumber } from "./numbers";
import type { Action, Choice } from "./protocol";
import type { Selection, ViewName } from "./view";

export interface Shown {
  /** Null if the address names no scenario. */
  choice: Choice | null;
  view: ViewName;
  at: number | null;
  selection: Selection;
}

const views: ViewName[] = ["network", "chain", "figures", "lessons", "compare"];
const ownKeys = ["scenario", "set", "do", "view", "at", "participant", "block", "payment", "address"];

/** The numbers of each action after its kind and its time. */
const fieldsOf: Record<Action["kind"], string[]> = {
  pay: ["participant", "payee", "amount"],
  mine: ["participant"],
  crash: ["participant"],
  restart: ["participant"],
  disconnect: ["participant", "neighbour"],
  reconnect: ["participant", "neighbour"],
  partition: ["participants"],
  heal: [],
};

function textOf(action: Action): string {
  const values = new Map<string, unknown>(Object.entries(action));
  return [action.kind, action.at, ...fieldsOf[action.kind].map((field) => String(values.get(field)))].join(":");
}

/** Null if the text is no action. Whether its numbers make sense is checked by the program. */
function actionOf(text: string): Action | null {
  const [kind, at, ...values] = text.split(":");
  if (!Object.hasOwn(fieldsOf, kind)) return null;
  const fields = fieldsOf[kind as Action["kind"]];
  const numbers = values.map((value) => value.split(",").map(Number));
  if (fields.length !== values.length || ![Number(at), ...numbers.flat()].every(Number.isFinite)) return null;
  const entries = fields.map((field, index) => [field, field === "participants" ? numbers[index] : numbers[index][0]]);
  return { kind, at: Number(at), ...Object.fromEntries(entries) } as Action;
}

function numberOf(text: string | null): number | null {
  const number = text === null || text === "" ? NaN : Number(text);
  return Number.isFinite(number) && number >= 0 ? number : null;
}

function selectionOf(values: URLSearchParams): Selection {
  const [who, block, payment] = ["participant", "block", "payment"].map((key) => numberOf(values.get(key)) ?? NaN);
  if (Number.isInteger(who)) return { kind: "participant", number: participantNumber(who) };
  if (Number.isInteger(block)) return { kind: "block", number: blockNumber(block) };
  if (Number.isInteger(payment)) return { kind: "payment", number: paymentNumber(payment) };
  const owner = values.get("address");
  return owner ? { kind: "address", owner } : null;
}

export function readAddress(fragment: string): Shown {
  const values = new URLSearchParams(fragment.replace(/^#/, ""));
  const scenario = values.get("scenario");
  const actions = values.getAll("do").map(actionOf);
  return {
    choice: scenario
      ? { scenario, settings: values.getAll("set"), actions: actions.filter((action) => action !== null) }
      : null,
    view: views.find((view) => view === values.get("view")) ?? "network",
    at: numberOf(values.get("at")),
    selection: selectionOf(values),
  };
}

/** The fragment that shows this again. Keeps what others have written into the one before. */
export function writeAddress(shown: Shown, before: string): string {
  const values = new URLSearchParams(before.replace(/^#/, ""));
  for (const key of ownKeys) values.delete(key);
  if (shown.choice) {
    values.set("scenario", shown.choice.scenario);
    for (const setting of shown.choice.settings) values.append("set", setting);
    for (const action of shown.choice.actions) values.append("do", textOf(action));
  }
  if (shown.view !== "network") values.set("view", shown.view);
  if (shown.at !== null) values.set("at", `${Math.round(shown.at * 1000) / 1000}`);
  if (shown.selection) {
    const { selection } = shown;
    if (selection.kind === "address") values.set("address", selection.owner);
    else values.set(selection.kind, `${selection.number}`);
  }
  return `#${values.toString().replaceAll("%3D", "=").replaceAll("%3A", ":").replaceAll("%2C", ",")}`;
}
