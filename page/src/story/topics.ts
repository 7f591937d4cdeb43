// SPDX-License-Identifier: Apache-2.0
import type { BlockNumber, Event, World } from "#messages/run";
import { genesis, type ByParticipant } from "../numbers";
import { type Consequence, isAncestor, isConsequence, type Run } from "../moment";

/** Kinds of events that are worth a story. Tips only where a participant changes to another branch. */
export type Topic = Exclude<Event, Consequence | { kind: "held" | "stale" | "certified" | "connected" | "disconnected" | "peerDropped" | "cheat" }>;

interface Found {
  topic: Topic;
  /** How many events have happened with this one. */
  events: number;
}

interface Search {
  scanned: number;
  tips: ByParticipant<BlockNumber>;
  found: Found[];
}

const searches = new WeakMap<World, Search>();

function topicOf(event: Event, search: Search, run: Run): Topic | null {
  if (isConsequence(event)) return null;
  switch (event.kind) {
    case "tip": {
      const before = search.tips[event.who];
      search.tips[event.who] = event.block;
      return isAncestor(run.blocks, before, event.block) ? null : event;
    }
    case "started":
      search.tips[event.who] = event.block;
      // At the beginning everybody starts.
      return event.at > 0 ? event : null;
    case "mines":
      return event.at > 0 ? event : null;
    case "fault":
      // A participant that stops or starts has an event of its own.
      return event.fault === "crash" || event.fault === "leave" || event.fault === "restart" ? null : event;
    case "rests":
    case "held":
    case "stale":
    case "certified":
    case "connected":
    case "disconnected":
    case "peerDropped":
    case "cheat":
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
  };
  searches.set(run.world, search);
  for (; search.scanned < run.events.length; search.scanned += 1) {
    const topic = topicOf(run.events[search.scanned], search, run);
    if (!topic) continue;
    search.found.push({ topic, events: search.scanned + 1 });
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

/** When a topic first replaces the first card; undefined if none has so far. */
export const firstNewsAt = (run: Run): number | undefined => searched(run).found.find(({ topic }) => topic.kind !== "round")?.topic.at;
