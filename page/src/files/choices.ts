// SPDX-License-Identifier: Apache-2.0
// Which run the visitor's files give, and which files a run needs.
import type { Choice, SentFile } from "#messages/run";
import { without } from "../laboratory/settings";
import { type OwnFile, type Role, withoutFolder } from "./own_file";

/** The setting that names a file of this role, and the settings that would contradict it. */
const settingsOf: Partial<Record<Role, { key: string; replaces: string[] }>> = {
  network: { key: "topology", replaces: ["topology.file", "topology.generator", "participants"] },
  names: { key: "names", replaces: ["participants"] },
  regions: { key: "topology.regions", replaces: [] },
};

const fileIn = (setting: string): string => withoutFolder(setting.slice(setting.indexOf("=") + 1).replace(/^(["'])(.*)\1$/, "$2"));

/** Whether the choice names this file, by itself or through a scenario among the visitor's files. */
export function isNamedBy(choice: Choice, name: string, files: OwnFile[]): boolean {
  const scenario = withoutFolder(choice.scenario);
  const mentions = files.find((file) => file.name === scenario)?.mentions ?? [];
  return [scenario, ...mentions, ...choice.settings.map(fileIn)].includes(name);
}

/**
 * The choice with the files that it may need. Files that it has already stay as they are, so that a run branches off from
 * the one that is shown. No other file is sent: it could replace a built-in file of its name in a lesson.
 */
export function withNeededFiles({ files: had = [], ...choice }: Choice, own: OwnFile[]): Choice {
  const all: SentFile[] = [...had, ...own.filter((file) => !had.some(({ name }) => name === file.name))];
  const hasOwnScenario = all.some(({ name }) => name === withoutFolder(choice.scenario));
  const needed = all.filter(({ name }) => hasOwnScenario || isNamedBy(choice, name, []));
  return needed.length === 0 ? choice : { ...choice, files: needed.map(({ name, base64 }) => ({ name, base64 })) };
}

/** The run in which each file has its role. It keeps the rest of `shown`, or of `first` if its scenario's file is gone. */
export function choiceOf(files: OwnFile[], shown: Choice, first: Choice): Choice {
  const wasOwn = (name: string): boolean => shown.files?.some((file) => file.name === name) ?? false;
  const scenario = files.find(({ role }) => role === "scenario")?.name ?? (wasOwn(shown.scenario) ? first : shown).scenario;
  let settings = scenario === shown.scenario ? shown.settings.filter((setting) => !wasOwn(fileIn(setting))) : [];
  for (const { name, role } of files) {
    const setting = settingsOf[role];
    if (!setting) continue;
    // Without quotes, a name such as 2024 would be a number. The setting `topology` is no TOML.
    const value = role === "network" || /^[a-z][\w.-]*\.\w+$/i.test(name) ? name : JSON.stringify(name);
    settings = [...without(settings, (key) => key === setting.key || setting.replaces.includes(key)), `${setting.key}=${value}`];
  }
  return { scenario, settings, actions: [] };
}
