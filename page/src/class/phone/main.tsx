// SPDX-License-Identifier: Apache-2.0
// The page on a student's phone.
import "../../style.css";
import "./phone.css";
import { Problem } from "../../problem";
import { openRoot } from "../../root";
import { recall, remember } from "../../storage";
import { Simulator } from "../../worker/simulator";
import { Device } from "../device";
import { Phone } from "./phone";

async function openDevice(): Promise<Device> {
  const response = await fetch("phone.wasm");
  const module = await Simulator.start(await WebAssembly.compile(await response.arrayBuffer()));
  return new Device(module, new URL("cable", location.href).href.replace(/^http/, "ws"), {
    get: (name) => recall("localStorage", `bezant-class-${name}`),
    set: (name, text) => remember("localStorage", `bezant-class-${name}`, text),
  });
}

const show = openRoot();
show(<p className="soft phone">Bezant loads …</p>);
openDevice().then(
  (device) => {
    // The QR code has the code of the class after the #.
    const code = location.hash.slice(1);
    const isBack = recall("localStorage", "bezant-class-joined") === device.visit().code && (code === "" || code === device.visit().code);
    if (isBack) device.join();
    show(<Phone device={device} code={code} isBack={isBack} />);
  },
  (error: unknown) => {
    const advice = `Reload the page. If that does not help, use a newer browser, or leave its lockdown mode. (${String(error)})`;
    show(
      <main className="phone">
        <Problem failure={{ what: "Bezant does not start on this device", advice }}>{null}</Problem>
      </main>,
    );
  },
);
