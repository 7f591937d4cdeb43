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

/** These need signers, or participants that find each other, which their own scenarios have. */
const ownScenarioOnly = new Set(["double-sign", "censor", "eclipse"]);

/** The keys by which the page names the visitor's files. */
const fileKeys = new Set(["topology", "names", "topology.regions"]);

/** The attacker of built-in scenarios. A smaller world has no such participant. */
const usualAttacker = 9;

/**
 * The same world, which has so many participants, with this attack. Worlds that were made for another attack give way to
 * the ordinary one, but the visitor's network and names stay.
 */
export function attackChoice(start: Start, choice: Choice, participants: number, attack: string, share: string): Choice {
  const isMadeForAttack = (scenario: string): boolean => start.attacks.some(({ name }) => name === scenario);
  const ordinary = [choice.scenario, start.choice.scenario, "classroom"].find((scenario) => !isMadeForAttack(scenario));
  const scenario = ownScenarioOnly.has(attack) ? attack : (ordinary ?? choice.scenario);
  const isSame = scenario === choice.scenario;
  const keepsFiles = choice.files !== undefined && !ownScenarioOnly.has(attack);
  const kept = without(choice.settings, (key) => (isSame ? key.startsWith("attack.") : !keepsFiles || !fileKeys.has(key)));
  const settings = [...kept, `attack.kind=${attack}`];
  const isBuiltIn = start.scenarios.some(({ name }) => name === scenario);
  if (isBuiltIn && kept.length > 0 && participants <= usualAttacker) settings.push(`attack.attacker=${participants - 1}`);
  if (share !== "") settings.push(`attack.hash_share=${share}`);
  return { ...choice, scenario, settings, actions: [] };
}
