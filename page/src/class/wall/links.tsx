// SPDX-License-Identifier: Apache-2.0
// The buttons that cut and heal links.
import type { ReactNode } from "react";
import type { Seat } from "#messages/class";
import { locale, t } from "../../language/language";
import { rich } from "../../language/rich";
import { linkNamed, type Moment } from "../../moment";
import { ignoreRepeatedClick } from "../../single_click";
import { isCut } from "./facts/hints";
import type { WallProps } from "./fields";

export function SplitButton({ wall: { state }, command }: WallProps): ReactNode {
  return (
    <button type="button" onClick={() => command({ kind: isCut(state) ? "heal" : "split" })}>
      {isCut(state) ? t("Heal all links") : t("Cut in two")}
    </button>
  );
}

const labelOf = (heals: boolean, name: ReactNode): ReactNode => (heals ? rich("Heal the link to {name}", { name }) : rich("Cut the link to {name}", { name }));

/** The links of one student. */
export function Links({ wall: { state }, command, moment, links, who }: WallProps & { moment: Moment; links: Seat[][]; who: Seat }): ReactNode {
  const othersOf = (pairs: Seat[][]): Seat[] => pairs.filter((pair) => pair.includes(who)).map(([one, other]) => (one === who ? other : one));
  const split = links.filter(([one, other]) => state.students.at(one)?.isBeyondSplit !== state.students.at(other)?.isBeyondSplit);
  const cut = othersOf([...split, ...state.cuts.map(({ low, high }) => [low, high])]);
  const all = Array.from(new Set([...othersOf(Array.from(moment.connected, linkNamed)), ...cut])).sort((one, other) => one - other);
  return (
    <p className="controls-line" lang={locale()} onClickCapture={ignoreRepeatedClick}>
      {all.map((other) => (
        <button type="button" key={other} onClick={() => command({ kind: "cut", one: who, other, isOn: !cut.includes(other) })}>
          {labelOf(cut.includes(other), <bdi>{state.students.at(other)?.name}</bdi>)}
        </button>
      ))}
    </p>
  );
}
