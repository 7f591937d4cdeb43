// SPDX-License-Identifier: Apache-2.0
// Who has proposed a block of a signed network, and who has signed it.
import type { BlockNumber, ParticipantNumber } from "#messages/run";
import { cached } from "../cached";
import type { Moment, Run } from "../moment";
import { listed, ownerName } from "./owners";

interface Certificate {
  signers: ParticipantNumber[];
  /** How many events have happened with this one. */
  events: number;
}

const certificatesOf = cached((run: Run): Map<BlockNumber, Certificate> => {
  const certificates = new Map<BlockNumber, Certificate>();
  run.events.forEach((event, index) => {
    if (event.kind === "certified") certificates.set(event.block, { signers: event.signers, events: index + 1 });
  });
  return certificates;
});

/** "Alice, Bob and Carol signed it, so it is final." Empty while the block has no certificate. */
export function signedText(run: Run, moment: Moment, block: BlockNumber): string {
  const certificate = certificatesOf(run).get(block);
  if (!certificate || certificate.events > moment.events) return "";
  return `${listed(certificate.signers.map((who) => ownerName(run.world, who)))} signed it, so it is final.`;
}

/** "Bob proposed it." and the signers. Empty on a mined network. */
export function proposedAndSignedText(run: Run, moment: Moment, block: BlockNumber): string {
  const { miner } = run.blocks[block];
  if (run.world.signers === 0 || miner === null) return "";
  return `${ownerName(run.world, miner)} proposed it. ${signedText(run, moment, block)}`.trim();
}
