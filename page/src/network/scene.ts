// SPDX-License-Identifier: Apache-2.0
import type { ParticipantNumber } from "#messages/run";
import type { Moment, Run } from "../moment";
import type { ByBlock } from "../numbers";
import type { Looks } from "./looks";
import type { Trail } from "./trails";

/** All that the picture of the network shows, apart from the time. */
export interface Scene {
  run: Run;
  moment: Moment;
  names: ByBlock<string>;
  looks: Looks;
  trails: Trail[];
  selected: ParticipantNumber | null;
}
