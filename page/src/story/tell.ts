// SPDX-License-Identifier: Apache-2.0
// Chooses what to say about a moment.
import { genesis } from "../numbers";
import type { BlockNumber } from "../protocol";
import { headsAt } from "./heads";
import * as stories from "./stories";
import type { Scene, Story } from "./stories";
import { isAncestor, partitionAt, topicsBefore, type Topic } from "./topics";

/** For so long, in seconds, ordinary payments do not replace something more important. */
const patience = 1.5;
/** A block that its miner sends within so many seconds was not kept secret. */
const leastSecret = 0.5;
const ordinary = new Set<Topic["kind"]>(["paid", "round", "notPaid"]);

function atTheEnd(scene: Scene): Story | null {
  const { run, moment } = scene;
  if (!run.isOver || moment.events < run.events.length) return null;
  if (run.failure) return { title: run.failure.what, text: run.failure.advice };
  if (run.result?.attack) return stories.attackEnded(run.result.attack);
  return run.result ? stories.runEnded(scene, run.result) : null;
}

/** The attacker's last step, if nothing more important has happened since. */
function attackStep(scene: Scene, topic: Topic | undefined): Story | null {
  const step = scene.run.result?.attack?.story.findLast(({ at }) => at <= scene.moment.at);
  if (!step || (topic && topic.at > step.at + (ordinary.has(topic.kind) ? patience : 0))) return null;
  return stories.attackGoesOn(scene, step.what);
}

/** Branches that compete, or the end of their competition. */
function fork(scene: Scene, heads: BlockNumber[]): Story | null {
  if (heads.length < 2) return null;
  const [best, next] = heads.map((head) => scene.run.blocks[head].height);
  if (best > next) return stories.reorganisation(scene, heads[0], heads[1]);
  return stories.blocksCompete(scene, heads.filter((head) => scene.run.blocks[head].height === best));
}

function found(scene: Scene, block: BlockNumber, at: number, heads: BlockNumber[]): Story {
  const { run, moment } = scene;
  const { miner } = run.blocks[block];
  const latest = Math.max(moment.at, at + leastSecret);
  const isSecret = miner !== null && run.world.participants[miner].isAttacker && !isAncestor(run.blocks, block, heads[0]);
  const isSent = (): boolean =>
    run.transfers.some(({ what, number, leaves }) => what === "block" && number === block && leaves <= latest);
  if (isSecret && !isSent()) return stories.keptSecret(scene, block);
  const hasSpread = run.blocks[heads[0]].height >= run.blocks[block].height;
  return (hasSpread ? agreement(scene, heads) : null) ?? stories.blockSpreads(scene, block);
}

/** Null if a running participant does not yet have the newest block. */
function agreement(scene: Scene, heads: BlockNumber[]): Story | null {
  const { tips, running } = scene.moment;
  const { participants } = scene.run.world;
  const agree = tips.every((tip, who) => tip === heads[0] || !running[who] || participants[who].isAttacker);
  return agree && heads[0] !== genesis ? stories.allAgree(scene, heads[0]) : null;
}

/** Whether all payments have arrived, and the next thing that happens is a block. */
function isMining({ run, moment }: Scene): boolean {
  const next = run.events[moment.events];
  return next === undefined ? moment.at > run.events[moment.events - 1].at + 0.5 : next.kind === "mined";
}

function topical(scene: Scene, topic: Topic, heads: BlockNumber[]): Story {
  switch (topic.kind) {
    case "blockRefused":
      return stories.blockRefused(scene, topic);
    case "paymentRefused":
      return topic.rule === "conflict"
        ? stories.doubleSpend(scene, topic.who, topic.payment)
        : stories.paymentRefused(scene, topic);
    case "doubleSpend":
      return stories.doubleSpend(scene, topic.who, topic.refused);
    case "stopped":
      return stories.crashed(scene, topic.who);
    case "started":
      return stories.restarted(scene, topic.who);
    case "fault":
      return stories.fault(topic.detail);
    case "mined":
      return found(scene, topic.block, topic.at, heads);
    case "agreed":
    case "tip":
      return agreement(scene, heads) ?? stories.blockSpreads(scene, heads[0]);
    case "roundsOver":
      return stories.roundsOver();
    case "round":
      return stories.roundBegins(topic.round);
    case "notPaid":
      return stories.notPaid(scene, topic.who, topic.detail);
    case "paid":
      return stories.paymentSpreads(scene, topic.payment);
  }
}

/** Says what happens at this moment, and why. */
export function tell(scene: Scene): Story {
  const { run, moment } = scene;
  const end = atTheEnd(scene);
  if (end) return end;
  const topics = topicsBefore(run, moment.events, moment.at - patience);
  // A reorganisation brings old payments back, which may be refused. It is the cause, so it comes first.
  const topic =
    topics.find(({ kind }) => kind === "tip") ?? topics.find(({ kind }) => !ordinary.has(kind)) ?? topics.at(0);
  const step = attackStep(scene, topic);
  if (step) return step;
  if (!topic || (topic.kind === "round" && topic.round === 1)) return stories.beforeTheFirstRound(scene);
  const heads = headsAt(run, moment);
  const isAboutBlocks = ordinary.has(topic.kind) || ["mined", "tip", "agreed"].includes(topic.kind);
  if (isAboutBlocks) {
    const cut = partitionAt(run, moment.events);
    if (cut) return stories.partition(cut, heads.length > 1);
    const competition = fork(scene, heads);
    if (competition) return competition;
    if (ordinary.has(topic.kind) && isMining(scene)) return stories.everyoneMines();
  }
  return topical(scene, topic, heads);
}
