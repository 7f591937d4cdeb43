// SPDX-License-Identifier: Apache-2.0
import { genesis } from "../numbers";
import type { Block, BlockNumber, ByBlock, ByParticipant, Event, World } from "../protocol";
import type { Run } from "../moment";

/** Kinds of events that are worth a story. Tips only where a participant changes to another branch. */
export type Topic = Exclude<Event, { kind: "held" | "stale" | "connected" | "disconnected" | "peerDropped" }>;

interface Found {
  topic: Topic;
  /** How many events have happened with this one. */
  events: number;
}

interface Search {
  scanned: number;
  tips: ByParticipant<BlockNumber>;
  found: Found[];
  /** Those that begin or end a partition. */
  partitions: Found[];
}

const searches = new WeakMap<World, Search>();

export function isAncestor(blocks: ByBlock<Block>, older: BlockNumber, newer: BlockNumber): boolean {
  let block = newer;
  while (blocks[block].height > blocks[older].height) block = blocks[block].previous ?? genesis;
  return block === older;
}

function topicOf(event: Event, search: Search, run: Run): Topic | null {
  switch (event.kind) {
    case "tip": {
      const before = search.tips[event.who];
      search.tips[event.who] = event.block;
      return isAncestor(run.blocks, before, event.block) ? null : event;
    }
    case "started":
      // At the beginning everybody starts.
      return event.at > 0 ? event : null;
    case "fault":
      // Whoever stops or starts has an event of its own.
      return /(crashes|leaves|starts)$/.test(event.detail) ? null : event;
    case "held":
    case "stale":
    case "connected":
    case "disconnected":
    case "peerDropped":
      return null;
    default:
      return event;
  }
}

function searched(run: Run): Search {
  const search = searches.get(run.world) ?? {
    scanned: 0,
    tips: run.world.participants.map(() => genesis),
    found: [],
    partitions: [],
  };
  searches.set(run.world, search);
  for (; search.scanned < run.events.length; search.scanned += 1) {
    const topic = topicOf(run.events[search.scanned], search, run);
    if (!topic) continue;
    const found = { topic, events: search.scanned + 1 };
    search.found.push(found);
    if (topic.kind === "fault" && /partition|everything is repaired/.test(topic.detail)) search.partitions.push(found);
  }
  return search;
}

/** The newest topic after this many events, and those before it that are not older than `since`; the newest first. */
export function topicsBefore(run: Run, events: number, since: number): Topic[] {
  const { found } = searched(run);
  const topics: Topic[] = [];
  let next = found.findLastIndex((one) => one.events <= events);
  for (; next >= 0 && (topics.length === 0 || found[next].topic.at >= since); next -= 1) topics.push(found[next].topic);
  return topics;
}

/** Who is cut off by a partition after this many events, in words; null if nobody is. */
export function partitionAt(run: Run, events: number): string | null {
  const last = searched(run).partitions.findLast((found) => found.events <= events)?.topic;
  return last?.kind === "fault" && last.detail.includes("cuts") ? last.detail : null;
}
