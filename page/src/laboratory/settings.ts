// SPDX-License-Identifier: Apache-2.0
// Settings are "KEY=VALUE"; the last one of a key counts.
import type { Choice, Start } from "../protocol";

export function settingOf(settings: string[], key: string): string | undefined {
  return settings.findLast((setting) => setting.startsWith(`${key}=`))?.slice(key.length + 1);
}

export function without(settings: string[], isOut: (key: string) => boolean): string[] {
  return settings.filter((setting) => !isOut(setting.split("=", 1)[0]));
}

export function withSetting(settings: string[], key: string, value: string): string[] {
  return [...without(settings, (other) => other === key), `${key}=${value}`];
}

/** "equal-fork-stubborn" as a title. */
export function titled(name: string): string {
  const words = name.replaceAll("-", " ");
  return words.charAt(0).toUpperCase() + words.slice(1);
}

/** Needs a network on which participants find each other, which only its own scenario has. */
const ownScenarioOnly = new Set(["eclipse"]);

/** The same world with this attack. Worlds that were made for another attack give way to the ordinary one. */
export function attackChoice(start: Start, choice: Choice, attack: string, share: string): Choice {
  const isMadeForAttack = (scenario: string): boolean => start.attacks.some(({ name }) => name === scenario);
  const ordinary = [choice.scenario, start.choice.scenario, "classroom"].find((scenario) => !isMadeForAttack(scenario));
  const scenario = ownScenarioOnly.has(attack) ? attack : (ordinary ?? choice.scenario);
  const kept = scenario === choice.scenario ? without(choice.settings, (key) => key.startsWith("attack.")) : [];
  const settings = [...kept, `attack.kind=${attack}`];
  if (share !== "") settings.push(`attack.hash_share=${share}`);
  return { ...choice, scenario, settings, actions: [] };
}
