// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import type { ByBlock } from "../protocol";
import type { Group, Looks } from "./looks";

const mostEntries = 4;

function textOf({ look, tip }: Group, names: ByBlock<string>): string {
  if (look === "stopped") return "stopped";
  const on = `on block ${names[tip]}`;
  return look === "behind" ? `still ${on}` : on;
}

interface Props {
  looks: Looks;
  names: ByBlock<string>;
  sees: { blocks: boolean; payments: boolean };
}

/** Explains only what is to be seen. */
export function Legend({ looks, names, sees }: Props): ReactNode {
  const shown = looks.groups.slice(0, mostEntries);
  return (
    <ul className="legend" aria-label="Legend">
      {shown.map((group) => (
        <li key={`${group.look} ${group.tip}`}>
          <i className={`mark ${group.look}`} />
          {textOf(group, names)}
        </li>
      ))}
      {looks.groups.length > mostEntries && <li>and {looks.groups.length - mostEntries} more tips</li>}
      {sees.blocks && (
        <li>
          <i className="mark block" />
          block
        </li>
      )}
      {sees.payments && (
        <li>
          <i className="mark payment" />
          payment
        </li>
      )}
    </ul>
  );
}
