// SPDX-License-Identifier: Apache-2.0
// The address's fragment says what is shown, so that a link shows it again:
// #scenario=classroom&set=seed=7&do=pay:8.5:2:3:100000000&view=chain&at=12.25&participant=3&follow=block:2, or #step=pay
import type { Action, Choice, Effort } from "#messages/run";
import { blockNumber, participantNumber, paymentNumber } from "./numbers";
import { type Place, type Selection, type Traveller, viewNames } from "./view";

export interface Address extends Place {
  /** Null if the address names no scenario. */
  choice: Choice | null;
  at: number | null;
}

const efforts: Effort[] = ["payment", "root", "work", "miner"];

/** The numbers of each action after its kind and its time. A duration may be left out. */
const fieldsOf: Record<Action["kind"], string[]> = {
  pay: ["participant", "payee", "amount"],
  hand: ["participant", "payee", "amount", "owner"],
  mine: ["participant"],
  crash: ["participant", "duration"],
  restart: ["participant"],
  disconnect: ["participant", "neighbour", "duration"],
  reconnect: ["participant", "neighbour"],
  partition: ["participants", "duration"],
  heal: [],
  reconnect_all: [],
};

function textOf(action: Action): string {
  const values = new Map<string, unknown>(Object.entries(action));
  return [action.kind, action.at, ...fieldsOf[action.kind].filter((field) => values.has(field)).map((field) => String(values.get(field)))].join(":");
}

/** Null if the text is no action. Whether its numbers make sense is checked by the program. */
function actionOf(text: string): Action | null {
  const [kind, at, ...values] = text.split(":");
  if (!Object.hasOwn(fieldsOf, kind)) return null;
  const fields = fieldsOf[kind as Action["kind"]].filter((field, index) => field !== "duration" || index < values.length);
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

function followedOf(text: string | null): Traveller | null {
  const [, kind, number] = /^(block|payment):(\d+)$/.exec(text ?? "") ?? [];
  if (kind === "block") return { kind, number: blockNumber(Number(number)) };
  return kind === "payment" ? { kind, number: paymentNumber(Number(number)) } : null;
}

/** A link to the lessons that names no step shows their opening. */
function stepOf(values: URLSearchParams): string | null {
  return values.get("step") ?? (values.has("lesson") || values.get("view") === "lessons" ? "start" : null);
}

export function readAddress(fragment: string): Address {
  const values = new URLSearchParams(fragment.replace(/^#/, ""));
  const scenario = values.get("scenario");
  const actions = values.getAll("do").map(actionOf);
  return {
    choice: scenario
      ? { scenario, settings: values.getAll("set"), actions: actions.filter((action) => action !== null) }
      : null,
    view: viewNames.find((view) => view === values.get("view")) ?? "network",
    at: numberOf(values.get("at")),
    selection: selectionOf(values),
    followed: followedOf(values.get("follow")),
    effort: efforts.find((effort) => effort === values.get("effort")) ?? "payment",
    step: stepOf(values),
  };
}

/** The fragment that shows this again. */
export function writeAddress({ choice, view, at, selection, followed, effort, step }: Address): string {
  if (step !== null) return `#step=${encodeURIComponent(step)}`;
  const values = new URLSearchParams();
  if (choice) {
    values.set("scenario", choice.scenario);
    for (const setting of choice.settings) values.append("set", setting);
    for (const action of choice.actions) values.append("do", textOf(action));
  }
  if (view !== "network") values.set("view", view);
  // Events happen at whole microseconds.
  if (at !== null) values.set("at", `${Math.round(at * 1e6) / 1e6}`);
  if (selection?.kind === "address") values.set("address", selection.owner);
  else if (selection) values.set(selection.kind, `${selection.number}`);
  if (followed) values.set("follow", `${followed.kind}:${followed.number}`);
  if (view === "alter") values.set("effort", effort);
  return `#${values.toString().replaceAll("%3D", "=").replaceAll("%3A", ":").replaceAll("%2C", ",")}`;
}

/** Whether both have the same scenario, settings and actions. */
export function isSameChoice(one: Choice, other: Choice): boolean {
  const text = (choice: Choice): string => writeAddress({ ...readAddress(""), choice });
  return text(one) === text(other);
}
