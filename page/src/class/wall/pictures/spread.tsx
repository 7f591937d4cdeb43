// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import { numberText, t } from "../../../language/language";
import { richPlural } from "../../../language/rich";
import { presentIn } from "../facts/chains";
import { spreadOf } from "../facts/spread";
import { LinkedCrowd } from "./linked_crowd";
import { Figure, Name, Paid, type PictureProps, type Tile } from "./parts";

const meanings = {
  waiting: t("It is in no block, so it does not count yet."),
  confirmed: t("It is in a block, so it counts."),
  gone: t("Nobody who is here has it now."),
};

/** The second task: who has heard of the newest payment, and when. */
export function SpreadPicture(props: PictureProps): ReactNode {
  const { run, moment } = props;
  const spread = spreadOf(props, props.wall.state.students);
  if (!spread)
    return (
      <Figure title={t("Who pays first?")} note={t("There is no bank now. A payment goes from phone to phone.")}>
        <LinkedCrowd {...props} tileOf={() => ({})} />
      </Figure>
    );
  const { payment, heard, fate } = spread;
  const present = presentIn(moment);
  const order = Array.from(heard);
  const [last, seconds] = order[order.length - 1];
  const count = present.filter((who) => heard.has(who)).length;
  const tileOf = (who: typeof last): Tile => ({ look: who === order[0][0] ? "ink full" : heard.has(who) ? "payment full" : "" });
  return (
    <Figure title={<Paid run={run} payment={payment} />} note={meanings[fate]}>
      <p className="lead">
        {order.length === 1
          ? richPlural("<b>{count} of {present} has heard of it</b>", "<b>{count} of {present} have heard of it</b>", count, { present: present.length })
          : richPlural(
              "<b>{count} of {present} has heard of it</b>: first {first}, last {last} after {seconds} s",
              "<b>{count} of {present} have heard of it</b>: first {first}, last {last} after {seconds} s",
              count,
              {
                present: present.length,
                first: <Name run={run} who={order[1][0]} />,
                last: <Name run={run} who={last} />,
                seconds: numberText(seconds, { minimumFractionDigits: 1, maximumFractionDigits: 1 }),
              },
            )}
      </p>
      <LinkedCrowd {...props} tileOf={tileOf} />
    </Figure>
  );
}
