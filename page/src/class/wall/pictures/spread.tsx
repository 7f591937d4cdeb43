// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import { presentIn } from "../facts/chains";
import { spreadOf } from "../facts/spread";
import { LinkedCrowd } from "./linked_crowd";
import { Figure, Name, Paid, type PictureProps, type Tile } from "./parts";

const meanings = {
  waiting: "It is in no block, so it does not count yet.",
  confirmed: "It is in a block, so it counts.",
  gone: "Nobody who is here has it now.",
};

/** The second task: who has heard of the newest payment, and when. */
export function SpreadPicture(props: PictureProps): ReactNode {
  const { run, moment } = props;
  const spread = spreadOf(props, props.wall.state.students);
  if (!spread)
    return (
      <Figure title="Who pays first?" note="There is no bank now. A payment goes from phone to phone.">
        <LinkedCrowd {...props} tileOf={() => ({})} />
      </Figure>
    );
  const { payment, heard, fate } = spread;
  const present = presentIn(moment);
  const order = Array.from(heard);
  const [last, seconds] = order[order.length - 1];
  const tileOf = (who: typeof last): Tile => ({ look: who === order[0][0] ? "ink full" : heard.has(who) ? "payment full" : "" });
  return (
    <Figure title={<Paid run={run} payment={payment} />} note={meanings[fate]}>
      <p className="lead">
        <b>
          {present.filter((who) => heard.has(who)).length} of {present.length} have heard of it
        </b>
        {order.length > 1 && (
          <>
            : first <Name run={run} who={order[1][0]} />, last <Name run={run} who={last} /> after {seconds.toFixed(1)} s
          </>
        )}
      </p>
      <LinkedCrowd {...props} tileOf={tileOf} />
    </Figure>
  );
}
