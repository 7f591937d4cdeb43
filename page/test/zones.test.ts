// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import { test } from "node:test";
import { changesOf, deviceZone } from "../src/wallet/worker/zones";

const at = (utc: string) => Date.parse(`${utc}Z`) / 1000;
const hour = 3600;

/** Checks a year of a zone: its first offset, and the day and time in UTC of each change. Offsets are in hours. */
function expectYear(zone: string, year: number, first: number, ...changes: [string, number][]) {
  const expected = [["01-01T00:00", first] as const, ...changes].map(([day, hours]) => [at(`${year}-${day}`), hours * hour]);
  assert.deepEqual(changesOf(zone, at(`${year}-01-01T00:00`), at(`${year}-12-31T23:59`)), expected, zone);
}

void test("zones without summer time have one offset", () => {
  expectYear("UTC", 2024, 0);
  expectYear("Etc/GMT+5", 2024, -5);
  expectYear("Asia/Kolkata", 2024, 5.5);
  expectYear("Pacific/Kiritimati", 2024, 14);
});

void test("summer time begins and ends at the exact second", () => {
  expectYear("Europe/Berlin", 2024, 1, ["03-31T01:00", 2], ["10-27T01:00", 1]);
  expectYear("America/St_Johns", 2024, -3.5, ["03-10T05:30", -2.5], ["11-03T04:30", -3.5]);
  expectYear("Australia/Lord_Howe", 2024, 11, ["04-06T15:00", 10.5], ["10-05T15:30", 11]);
});

void test("a summer time of one week is found, wherever the search begins", () => {
  for (let from = at("2000-09-01T00:00"); from < at("2000-09-09T00:00"); from += hour / 2)
    assert.deepEqual(changesOf("America/Recife", from, at("2000-11-01T00:00")), [
      [from, -3 * hour],
      [at("2000-10-08T03:00"), -2 * hour],
      [at("2000-10-15T02:00"), -3 * hour],
    ]);
});

void test("a change at either end is listed once", () => {
  const change = at("2024-03-31T01:00");
  assert.deepEqual(changesOf("Europe/Berlin", change, change + 1), [[change, 2 * hour]]);
  assert.deepEqual(changesOf("Europe/Berlin", change - 1, change), [[change - 1, hour], [change, 2 * hour]]);
});

void test("an unknown zone has no changes", () => {
  for (const zone of ["Europe/Atlantis", "", "../UTC"]) assert.equal(changesOf(zone, 0, 1), null);
});

void test("the device's zone has its IANA name", () => {
  process.env.TZ = "Australia/Lord_Howe";
  assert.equal(deviceZone(), "Australia/Lord_Howe");
});
