// SPDX-License-Identifier: Apache-2.0
// The script of the lab's workers. Each holds the judge, and Python with one version of node.py.
import type { FromWorker } from "../../../src/worker/messages";
import { serve } from "../../../src/worker/serve";
import { Simulator } from "../../../src/worker/simulator";
import type { HostRequest, LabParts, Notice, Turn } from "../protocol";
import { Python } from "./python";

const tell = (message: Notice | FromWorker): void => postMessage(message);

function answer(python: Python, request: HostRequest): Turn | number | null {
  switch (request.type) {
    case "launch":
      return python.launch();
    case "event": {
      tell({ notice: "busy" });
      const turn = python.answer(request.copy, request.line);
      tell(turn.end ? { notice: "end", spot: turn.end.spot } : { notice: "idle" });
      return turn;
    }
    case "end":
      python.end(request.copy);
      return null;
    case "progress":
      tell({ notice: "progress", rules: request.rules });
      return null;
  }
}

async function start(parts: LabParts): Promise<void> {
  const python = await Python.start(parts);
  onmessage = ({ data }: MessageEvent<string>) => {
    python.write({ "node.py": data });
    serve(() => Simulator.of(parts.module, (request) => JSON.stringify(answer(python, JSON.parse(request) as HostRequest))));
  };
  tell({ notice: "ready" });
}

onmessage = ({ data }: MessageEvent<LabParts>) =>
  start(data).catch((error: unknown) => {
    const advice = "Use a current Chrome, Edge, Firefox or Safari, and close other tabs.";
    tell({ failure: { what: `This browser cannot start Python (${String(error)}).`, advice } });
  });
