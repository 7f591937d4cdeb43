// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import type { ParticipantNumber } from "../../../protocol";
import { counted } from "../../../texts";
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
  const newest = (
    <>
      <Name run={run} who={miner} /> found block {height}
      {payments.length > 0 && `, with ${counted(payments.length, "payment")}`}
    </>
  );
  const note = (
    <>
      <i className="swatch first outlined" /> mining: {moment.mining.filter(Boolean).length} of {presentIn(moment).length}
      <i className="swatch first tinted" /> with blocks in the chain: {found.size}
    </>
  );
  return (
    <Figure title={height === 0 ? "Who finds the first block?" : newest} note={note}>
      <BlockRow run={run} blocks={chain} look="first" />
      <Crowd {...props} tileOf={tileOf} />
    </Figure>
  );
}
