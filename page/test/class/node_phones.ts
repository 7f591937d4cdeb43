// SPDX-License-Identifier: Apache-2.0
// Phones without a browser: the module that the program serves, in Node.js.
import { Device } from "../../src/class/device";
import { Simulator } from "../../src/worker/simulator";
import "../browser_globals";
import type { Teacher } from "./teacher";

export const cableOf = (address: string): string => `${address.replace(/^http/, "ws")}cable`;

export async function nodePhones(teacher: Pick<Teacher, "address" | "code">, count: number, nameOf = (index: number): string => `Student ${index + 1}`): Promise<Device[]> {
  const { address } = teacher;
  const module = await WebAssembly.compile(await (await fetch(`${address}phone.wasm`)).arrayBuffer());
  const devices: Device[] = [];
  while (devices.length < count) {
    const kept = new Map<string, string>();
    const storage = { get: (name: string) => kept.get(name) ?? null, set: (name: string, text: string) => void kept.set(name, text) };
    const device = new Device(await Simulator.start(module), cableOf(address), storage);
    device.join({ code: teacher.code, name: nameOf(devices.length) });
    devices.push(device);
  }
  return devices;
}

/** The hashes of the phones' newest blocks, each once. */
export const tipsOf = (devices: Device[]): Set<string | undefined> => new Set(devices.map((device) => device.view().ledger?.tip));
