// SPDX-License-Identifier: Apache-2.0
// Makes numbers of participants, blocks and payments from plain ones. The linter allows such casts only in this file.
import type { BlockNumber, ParticipantNumber, PaymentNumber } from "#messages/run";

/** An array whose indices are one kind of number. It has the methods of arrays that the page uses. */
export type Numbered<Key extends number, Value> = Record<Key, Value> & Methods<Key, Value>;
export type ByParticipant<Value> = Numbered<ParticipantNumber, Value>;
export type ByBlock<Value> = Numbered<BlockNumber, Value>;
export type ByPayment<Value> = Numbered<PaymentNumber, Value>;

interface Methods<Key extends number, Value> extends Iterable<Value> {
  readonly length: number;
  keys(): Iterable<Key>;
  forEach(visit: (value: Value, key: Key) => void): void;
  map<Other>(make: (value: Value, key: Key) => Other): Numbered<Key, Other>;
  flatMap<Other>(make: (value: Value, key: Key) => Other[]): Other[];
  filter(fits: (value: Value, key: Key) => boolean): Value[];
  every(fits: (value: Value, key: Key) => boolean): boolean;
  find(fits: (value: Value, key: Key) => boolean): Value | undefined;
  findIndex(fits: (value: Value, key: Key) => boolean): Key | -1;
  includes(value: Value): boolean;
  join(): string;
  slice(): Numbered<Key, Value>;
  concat(more: Value[]): Numbered<Key, Value>;
}

export const participantNumber = (index: number): ParticipantNumber => index as ParticipantNumber;
export const blockNumber = (index: number): BlockNumber => index as BlockNumber;
export const paymentNumber = (index: number): PaymentNumber => index as PaymentNumber;

export const genesis = blockNumber(0);

/** Returns the same array, which must hold the values of all numbers from 0 on. */
export function numbered<Key extends number, Value>(values: Value[]): Numbered<Key, Value> {
  return values as unknown as Numbered<Key, Value>;
}
