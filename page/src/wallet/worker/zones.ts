// SPDX-License-Identifier: Apache-2.0
// Time zones, from the browser's own data. Times are in seconds since 1970, and offsets in seconds ahead of UTC.

/** Gives the IANA name of this device's zone. */
export const deviceZone = (): string => Intl.DateTimeFormat().resolvedOptions().timeZone;

/** Since 1970 every offset has held for longer than this: the shortest for a week less an hour (America/Recife, 2000). */
const step = 6 * 86_400;

/**
 * Gives the offset at `from`, and each change of it until `to`; null if the browser does not know the zone.
 * Intl lists no changes, so this searches for them: about 100 readings of the clock for each year.
 */
export function changesOf(zone: string, from: number, to: number): [time: number, offset: number][] | null {
  let clock: Intl.DateTimeFormat;
  try {
    const n = "numeric";
    clock = new Intl.DateTimeFormat("en-US", { timeZone: zone, hourCycle: "h23", year: n, month: n, day: n, hour: n, minute: n, second: n });
  } catch {
    return null;
  }
  const offsetAt = (time: number) => {
    const [month, day, year, hour, minute, second] = clock.format(time * 1000).split(/\D+/).map(Number);
    return Date.UTC(year, month - 1, day, hour, minute, second) / 1000 - time;
  };
  let offset = offsetAt(from);
  const changes: [number, number][] = [[from, offset]];
  for (let early = from, late; early < to; early = late) {
    late = Math.min(early + step, to);
    if (offsetAt(late) === offset) continue;
    while (late - early > 1) {
      const middle = Math.floor((early + late) / 2);
      if (offsetAt(middle) === offset) early = middle;
      else late = middle;
    }
    offset = offsetAt(late);
    changes.push([late, offset]);
  }
  return changes;
}

let last: { key: string; changes: ReturnType<typeof changesOf> } | undefined;

/** Gives a zone as the module takes it, from the day of `since` until tomorrow has ended; null if the browser does not know it. */
export function zoneSince(zone: string, since: number): { zone: string; zoneChanges: [number, number][] } | null {
  const [from, to] = [since, Date.now() / 1000 + 2 * 86_400].map((time) => time - (time % 86_400));
  const key = [zone, from, to].join();
  if (last?.key !== key) last = { key, changes: changesOf(zone, from, to) };
  return last.changes && { zone, zoneChanges: last.changes };
}
