// SPDX-License-Identifier: Apache-2.0
// Settings are "KEY=VALUE"; the last one of a key counts.
import type { Choice, World } from "#messages/run";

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

const isOwnKey = (key: string): boolean => key === "names" || key.startsWith("topology");

/** The settings that give the visitor's names and network, and all others. */
export const ownSettings = (settings: string[]): string[] => without(settings, (key) => !isOwnKey(key));
export const otherSettings = (settings: string[]): string[] => without(settings, isOwnKey);

/** Another scenario, with the visitor's names and network. The name of an attack means a scenario that has it. */
export const scenarioChoice = (choice: Choice, scenario: string): Choice => ({ ...choice, scenario, settings: ownSettings(choice.settings), actions: [] });

/** The same world with this attack. If it cannot have that, the attack's own scenario. */
export function attackChoice(world: World, choice: Choice, attack: string): Choice {
  if (!world.possibleAttacks?.includes(attack)) return scenarioChoice(choice, attack);
  return { ...choice, settings: [...without(choice.settings, (key) => key.startsWith("attack.")), `attack.kind=${attack}`], actions: [] };
}
