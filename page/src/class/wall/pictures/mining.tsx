// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import type { ParticipantNumber } from "#messages/run";
import { t } from "../../../language/language";
import { rich, richPlural } from "../../../language/rich";
import { commonChain, minersOf, presentIn, tally } from "../facts/chains";
import { BlockRow, Crowd, Figure, Name, type PictureProps, type Tile } from "./parts";

/** The third task: the chain, and who has mined it. */
export function MiningPicture(props: PictureProps): ReactNode {
  const { run, moment } = props;
  const chain = commonChain(props);
  const { miner, height, payments } = run.blocks[chain[chain.length - 1]];
  const found = new Map(tally(minersOf(run, chain)));
  const tileOf = (who: ParticipantNumber): Tile => {
    const look = moment.mining[who] ? "first outlined" : "first";
    return found.has(who) ? { look: `${look} tinted`, value: `×${found.get(who)}` } : { look };
  };
  const values = { name: <Name run={run} who={miner} />, height };
  const newest =
    payments.length === 0
      ? rich("{name} found block {height}", values)
      : richPlural("{name} found block {height}, with {count} payment", "{name} found block {height}, with {count} payments", payments.length, values);
  const note = (
    <>
      <i className="swatch first outlined" /> {t("mining: {miners} of {present}", { miners: moment.mining.filter(Boolean).length, present: presentIn(moment).length })}
      <i className="swatch first tinted" /> {t("with blocks in the chain: {miners}", { miners: found.size })}
    </>
  );
  return (
    <Figure title={height === 0 ? t("Who finds the first block?") : newest} note={note}>
      <BlockRow run={run} blocks={chain} look="first" />
      <Crowd {...props} tileOf={tileOf} />
    </Figure>
  );
}
