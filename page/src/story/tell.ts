// SPDX-License-Identifier: Apache-2.0
// Chooses what to say about a moment.
import type { BlockNumber } from "#messages/run";
import { isAncestor } from "../moment";
import { genesis } from "../numbers";
import { headsAt, isSecret } from "../standings";
import { partsAt } from "./reach";
import * as stories from "./stories";
import type { Scene, Story } from "./stories";
import { topicsBefore, type Topic } from "./topics";

/** For so long, in seconds, ordinary events do not replace something more important. */
const patience = 1.5;
/** A block that its miner sends within so many seconds was not kept secret. */
const leastSecret = 0.5;
const ordinary = new Set<Topic["kind"]>(["paid", "round", "notPaid", "mines"]);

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
  return stories.attackGoesOn(scene, step);
}

/** What the visitor follows, once it has set out. */
function trail(scene: Scene): Story | null {
  const { followed, moment } = scene;
  if (followed?.kind === "payment") return stories.paymentFollowed(scene, followed.number);
  return followed && followed.number !== genesis && moment.known.has(followed.number) ? stories.blockSpreads(scene, followed.number) : null;
}

/** A network in parts, branches that compete, or the end of their competition. */
function disagreement(scene: Scene, heads: BlockNumber[]): Story | null {
  const parts = partsAt(scene.run, scene.moment).length;
  if (parts > 1) return stories.partition(scene, parts, heads.length);
  if (heads.length < 2) return null;
  if (scene.run.world.signers > 0) return stories.signersForked(scene, heads);
  const [best, next] = heads.map((head) => scene.run.blocks[head].height);
  if (best > next) return stories.branchLeads(scene, heads[0], heads[1]);
  return stories.blocksCompete(scene, heads.filter((head) => scene.run.blocks[head].height === best));
}

function isKeptSecret({ run, moment }: Scene, block: BlockNumber): boolean {
  const { miner, found } = run.blocks[block];
  if (miner === null || run.world.signers > 0 || !run.world.participants[miner].isAttacker || !isSecret(run, moment, block)) return false;
  const latest = Math.max(moment.at, (found ?? 0) + leastSecret);
  return !run.transfers.some(({ what, number, leaves }) => what === "block" && number === block && leaves <= latest);
}

/** That all honest participants that run have this block, or else how far it has come. */
function spread(scene: Scene, block: BlockNumber): Story {
  const { tips, running } = scene.moment;
  const { participants } = scene.run.world;
  const agree = tips.every((tip, who) => tip === block || !running[who] || participants[who].isAttacker);
  const followers = tips.filter((tip, who) => tip === block && running[who]).length;
  return agree && followers > 1 ? stories.allAgree(scene, block, followers) : stories.blockSpreads(scene, block);
}

/** Null if the topic has nothing to say any more. */
function topical(scene: Scene, topic: Topic, heads: BlockNumber[]): Story | null {
  const newest = (): Story | null => (heads.length > 0 && heads[0] !== genesis ? spread(scene, heads[0]) : null);
  switch (topic.kind) {
    case "blockRefused":
      return stories.blockRefused(scene, topic);
    case "paymentRefused":
      return topic.rule === "conflict" ? stories.doubleSpend(scene, topic) : stories.paymentRefused(scene, topic);
    case "doubleSpend":
      return stories.doubleSpend(scene, topic);
    case "stopped":
      return stories.crashed(scene, topic.who);
    case "started":
      return stories.restarted(scene, topic.who);
    case "fault":
      return (topic.fault === "partition" ? disagreement(scene, heads) : null) ?? stories.fault(scene, topic);
    case "mined":
      // A real node's report of its block may come after the next block.
      if (heads.some((head) => head !== topic.block && isAncestor(scene.run.blocks, topic.block, head))) return newest();
      return isKeptSecret(scene, topic.block) ? stories.keptSecret(scene, topic.block) : spread(scene, topic.block);
    case "agreed":
    case "tip":
      return newest();
    case "roundsOver":
      return stories.roundsOver();
    case "round":
      return topic.round === 1 ? null : stories.roundBegins(scene, topic.round);
    case "notPaid":
      return stories.notPaid(scene, topic.who, topic.detail);
    case "paid":
      return stories.paymentSpreads(scene, topic.payment);
    case "mines":
    case "rests": {
      const miners = scene.moment.mining.flatMap((mines, who) => (mines ? [who] : []));
      return miners.length > 0 ? stories.mining(scene, miners) : newest();
    }
  }
}

/** Says what happens at this moment, and why. */
export function tell(scene: Scene): Story {
  const { run, moment } = scene;
  const first = trail(scene) ?? atTheEnd(scene);
  if (first) return first;
  const topics = topicsBefore(run, moment.events, moment.at - patience);
  // A reorganisation brings old payments back, which may be refused. It is the cause, so it comes first.
  const topic = topics.find(({ kind }) => kind === "tip") ?? topics.find(({ kind }) => !ordinary.has(kind)) ?? topics.at(0);
  const step = attackStep(scene, topic);
  if (step) return step;
  if (!topic) return stories.beforeTheFirstRound(scene);
  const heads = headsAt(run, moment);
  const isAboutBlocks = ordinary.has(topic.kind) || ["mined", "tip", "agreed"].includes(topic.kind);
  return (isAboutBlocks ? disagreement(scene, heads) : null) ?? topical(scene, topic, heads) ?? stories.beforeTheFirstRound(scene);
}
