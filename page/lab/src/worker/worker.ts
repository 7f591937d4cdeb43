// SPDX-License-Identifier: Apache-2.0
// The script of the lab's workers. Each holds the judge, and Python with one version of node.py.
import type { HostRequest, Turn } from "#messages/lab";
import type { FromWorker } from "../../../src/worker/messages";
import { serve } from "../../../src/worker/serve";
import { Simulator } from "../../../src/worker/simulator";
import type { LabParts, Notice, Sources } from "../notices";
import { Python } from "./python";

const tell = (message: Notice | FromWorker): void => postMessage(message);

/** When each kind of notice was told last, since the judge was called. */
const toldAt = new Map<string, number>();

/** Tells at most one notice of a kind each second, and "idle" when the judge has returned. */
function tellSeldom(message: Notice): void {
  const now = performance.now();
  if (now - (toldAt.get(message.notice) ?? -Infinity) < 1000) return;
  if (toldAt.size === 0) queueMicrotask(becomeIdle);
  toldAt.set(message.notice, now);
  tell(message);
}

function becomeIdle(): void {
  toldAt.clear();
  tell({ notice: "idle" });
}

function answer(python: Python, request: HostRequest): Turn | number | null {
  switch (request.type) {
    case "launch":
      return python.launch();
    case "event": {
      tellSeldom({ notice: "busy" });
      const turn = python.answer(request.copy, request.line);
      if (turn.end) tell({ notice: "end", spot: turn.end.spot });
      return turn;
    }
    case "end":
      python.end(request.copy);
      return null;
    case "progress":
      tellSeldom({ notice: "progress", rules: request.rules });
      return null;
  }
}

async function start(parts: LabParts): Promise<void> {
  const python = await Python.start(parts, (text) => tell({ notice: "log", text }));
  onmessage = ({ data: { source, lines } }: MessageEvent<Sources>) => {
    python.write({ "node.py": source });
    if (lines !== undefined) {
      tell({ notice: "busy" });
      return tell({ notice: "ran", end: python.answer(python.launch("Console"), lines).end });
    }
    serve(() => Simulator.of(parts.module, (request) => JSON.stringify(answer(python, JSON.parse(request) as HostRequest))));
  };
  tell({ notice: "ready" });
}

onmessage = ({ data }: MessageEvent<LabParts>) =>
  start(data).catch((error: unknown) => {
    const advice = "Use a current Chrome, Edge, Firefox or Safari, and close other tabs.";
    tell({ failure: { what: `This browser cannot start Python (${String(error)}).`, advice } });
  });
