// SPDX-License-Identifier: Apache-2.0
import type { Transfer } from "#messages/run";

const chunkSize = 64;

/** Finds the transfers that are on their way at a moment. */
export class Flights {
  private transfers: Transfer[] = [];
  /** The latest arrival in each chunk of transfers. */
  private latest: number[] = [];

  /** Takes in a run's transfers, in order of leaving. */
  extend(transfers: Transfer[]): void {
    const first = Math.floor(this.transfers.length / chunkSize);
    this.transfers = transfers;
    this.latest.length = first;
    for (let start = first * chunkSize; start < transfers.length; start += chunkSize) {
      let latest = 0;
      const end = Math.min(start + chunkSize, transfers.length);
      for (let number = start; number < end; number += 1) latest = Math.max(latest, transfers[number].arrives);
      this.latest.push(latest);
    }
  }

  /** Calls back for each transfer on its way, with the part of it that is done, from 0 to 1. */
  each(time: number, least: number, show: (transfer: Transfer, done: number) => void): void {
    for (let chunk = 0; chunk < this.latest.length; chunk += 1) {
      const start = chunk * chunkSize;
      if (this.transfers[start].leaves > time) return;
      if (this.latest[chunk] + least < time) continue;
      const end = Math.min(start + chunkSize, this.transfers.length);
      for (let number = start; number < end; number += 1) {
        const transfer = this.transfers[number];
        const done = (time - transfer.leaves) / Math.max(least, transfer.arrives - transfer.leaves);
        if (done >= 0 && done < 1) show(transfer, done);
      }
    }
  }
}
