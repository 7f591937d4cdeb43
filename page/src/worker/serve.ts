// SPDX-License-Identifier: Apache-2.0
// What a worker does: it simulates one run in slices, and answers the page between them.
import { ProgramError, unfitBrowser } from "../channel/channel";
import { phrase } from "../language/phrase";
import type { FromWorker, WorkerRequest } from "./messages";
import type { Simulator } from "./simulator";

/** About one frame: so long a request waits at most. */
const sliceMilliseconds = 15;

/** Calls the next slice. A timer would wait 4 ms each time, and longer in a hidden tab. */
const slices = new MessageChannel();
let simulator: Simulator | null = null;

const send = (message: FromWorker, transfer: Transferable[] = []): void => postMessage(message, { transfer });

function guarded(work: () => void): void {
  try {
    work();
  } catch (error) {
    simulator = null;
    if (!(error instanceof ProgramError)) throw error;
    send({ failure: error.failure });
  }
}

function receive({ target, body }: WorkerRequest): void {
  if (!simulator) return;
  const reply = simulator.answer(target, body);
  send(reply, [reply.body]);
  if (target === "/api/run") slices.port2.postMessage(null);
}

function simulateSlice(): void {
  if (simulator?.advance(sliceMilliseconds)) slices.port2.postMessage(null);
}

/** Makes the simulator, which answers all further messages. */
export function serve(make: () => Simulator): void {
  guarded(() => (simulator = make()));
  slices.port1.onmessage = () => guarded(simulateSlice);
  onmessage = ({ data }: MessageEvent<WorkerRequest>) => guarded(() => receive(data));
}

onmessageerror = () => send({ failure: unfitBrowser(phrase("This browser does not pass WebAssembly to a worker.")).failure });
