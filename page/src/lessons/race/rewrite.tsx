// SPDX-License-Identifier: Apache-2.0
// The student alters an old block, and mines it and the later ones again while the others go on.
import type { ReactNode } from "react";
import type { Block } from "#messages/run";
import { useCalculation } from "../../calculation";
import { t } from "../../language/language";
import { searchesIn } from "../../mining/searches";
import { MainButton, Slider, within } from "../controls";
import { Crowd, Face } from "../drawings/face";
import { Actor } from "../drawings/things";
import { useCount } from "../playback";
import type { Step, StepProps } from "../step";
import { Task } from "../task";
import { others, slot, you } from "../world";
import { type LaneBlock, Lanes } from "./lanes";
import { chainsOf, secretChain } from "./secret_chain";

const difficulties = { min: 1, max: 3, step: 1 };
/** By difficulty. With these seeds the others find about nine blocks for each of the student's, as they do on average. */
const typicalSeeds = [13, 12, 12];
/** The length of the chain that the student alters. */
const depth = 3;
/** The others need more tries for these blocks than they can make while the student mines. */
const miners = [...Array.from({ length: depth }, () => you), ...Array.from({ length: 60 }, (_, index) => others[(4 * index) % others.length])];

/** The answer is "ZEROS BLOCKS": the difficulty, and how many blocks to mine again. That is -1 before the alteration. */
function planOf(answer = ""): { zeros: number; wanted: number } {
  const [zeros, wanted] = answer.split(" ").map(Number);
  return { zeros: within(difficulties, zeros, 2), wanted: within({ min: 0, max: depth, step: 1 }, wanted, -1) };
}

const triesFor = (blocks: Block[]): number => blocks.reduce((sum, { nonce }) => sum + nonce + 1, 0);
const foundWith = (tries: number, blocks: Block[]): Block[] => blocks.filter((_, index) => triesFor(blocks.slice(0, index + 1)) <= tries);
const triesText = (tries: number): string => t("Tries: {tries}", { tries });

/** A small block for each block of a chain. */
function Pile({ count }: { count: number }): ReactNode {
  return (
    <div className="pile">
      {Array.from({ length: count }, (_, index) => (
        <i key={index} />
      ))}
    </div>
  );
}

function Rewrite({ run, answer, give }: StepProps): ReactNode {
  const { zeros, wanted } = planOf(answer);
  const isAltered = wanted >= 0;
  const { own, theirs } = chainsOf(run, miners.length);
  const tries = useCount(triesFor(own.slice(0, Math.max(0, wanted))));
  const mined = foundWith(tries, own);
  const old = theirs.slice(0, depth);
  const added = foundWith(others.length * tries, theirs.slice(depth));
  const isMining = mined.length < wanted;
  const search = searchesIn(run)[you].filter(({ block }) => block !== null).at(mined.length);
  const tried = useCalculation(run, "attempts", isMining && search ? { header: search.header, first: tries - triesFor(mined), count: 1 } : null);
  const rewritten = own.map((block, index): LaneBlock => {
    if (index < mined.length) return block;
    return { payments: block.payments, ...(isMining && index === mined.length ? { state: "open", hash: tried.answer?.attempts[0].hash } : { state: "refused" }) };
  });
  const advance = (): void => give(`${zeros} ${isMining ? wanted : wanted + 1}`);
  const town = (
    <>
      <Actor caption={triesText(others.length * tries)}>
        <Crowd people={others} mood={added.length > 0 ? "glad" : "calm"} />
      </Actor>
      <Pile count={depth + added.length} />
    </>
  );
  const hideout = (
    <>
      <Actor caption={triesText(tries)}>
        <Face who={you} mood={mined.length === depth ? "sad" : added.length > 0 ? "shocked" : "sly"} />
      </Actor>
      <Pile count={isAltered ? mined.length : depth} />
    </>
  );
  return (
    <Task
      title={isAltered ? t("Now mine them all again") : t("Rewrite history")}
      text={isAltered ? t("Your change broke block 1 and each block after it. The nine others do not wait for you.") : t("You paid Grace in block 1. In your copy of the chain, sign that coin over to yourself instead.")}
      hint={t("One hash in 16 begins with 0, and one in 256 with 00. The difficulty says how many zeros a block needs.")}
      isBusy={isMining}
      failure={tried.failure}
      advance={advance}
      reply={mined.length === depth && { title: t("Their chain ran away"), text: t("Your chain has length {own}, and theirs has length {theirs}. Nine miners beat one. Try another difficulty: it slows both sides alike.", { own: depth, theirs: depth + added.length }) }}
      picture={<Lanes run={run} theirs={{ blocks: [...old, ...added, { state: "open" }], cast: town }} own={{ blocks: isAltered ? rewritten : old, cast: hideout }} />}
    >
      <Slider label={t("Difficulty")} range={difficulties} value={zeros} textOf={(count) => `1/${16 ** count}`} set={(count) => give(`${count} ${wanted === depth ? depth : Math.min(0, wanted)}`)} />
      {mined.length < depth && <MainButton label={isAltered ? t("Mine block {height}", { height: mined.length + 1 }) : t("Alter block 1")} press={advance} />}
    </Task>
  );
}

export const rewrite: Step = {
  name: "rewrite",
  choice: (answers) => {
    const { zeros } = planOf(answers.rewrite);
    return secretChain(miners, false, zeros, typicalSeeds[zeros - 1]);
  },
  at: slot(1),
  View: Rewrite,
  deed: (answers) => planOf(answers.rewrite).wanted === depth && t("Rewrote three blocks"),
  badge: { title: t("Rewrite history"), thing: "chain" },
};
