// SPDX-License-Identifier: Apache-2.0
// The script of the simulator's workers.
import type { WorkerParts } from "./messages";
import { serve } from "./serve";
import { Simulator } from "./simulator";

onmessage = ({ data }: MessageEvent<WorkerParts>) => serve(() => Simulator.of(data.module));
