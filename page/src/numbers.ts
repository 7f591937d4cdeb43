// SPDX-License-Identifier: Apache-2.0
// Makes numbers of participants, blocks and payments from plain ones. The linter allows such casts only in this file.
import type { BlockNumber, Numbered, ParticipantNumber, PaymentNumber } from "./protocol";

export const participantNumber = (index: number): ParticipantNumber => index as ParticipantNumber;
export const blockNumber = (index: number): BlockNumber => index as BlockNumber;
export const paymentNumber = (index: number): PaymentNumber => index as PaymentNumber;

export const genesis = blockNumber(0);

/** Returns the same array, which must hold the values of all numbers from 0 on. */
export function numbered<Key extends number, Value>(values: Value[]): Numbered<Key, Value> {
  return values as unknown as Numbered<Key, Value>;
}
