// SPDX-License-Identifier: Apache-2.0
// The tree of blocks at the moment that is shown, and beside it what the visitor has chosen.
import { type ReactNode, useMemo } from "react";
import type { Fate } from "../fates";
import type { ViewProps } from "../view";
import { BlockDetails } from "./block_details";
import "./chain.css";
import { OwnerDetails } from "./owner_details";
import { PaymentDetails } from "./payment_details";
import { SearchField } from "./search_field";
import { TreePicture } from "./tree_picture";
import { type DetailsProps, standingsAt, followersOf, mainTip, treeOf } from "./tree";

const legend: { fate: Fate; text: string }[] = [
  { fate: "main", text: "on the chain in the end" },
  { fate: "stale", text: "stale in the end" },
  { fate: "refused", text: "refused" },
];

export function Chain(props: ViewProps): ReactNode {
  const { run, moment } = props;
  const tree = useMemo(() => treeOf(run), [run]);
  const followers = useMemo(() => followersOf(run.blocks, moment.tips), [run.blocks, moment.tips]);
  const standings = useMemo(() => standingsAt(run, moment, tree, followers), [run, moment, tree, followers]);
  const tip = mainTip(run.blocks, followers);
  const present = new Set(Array.from(standings.keys(), (block) => tree.fates[block]));
  return (
    <div className="explorer">
      <section className="card chain-picture" aria-label="The tree of blocks">
        <TreePicture {...props} tree={tree} standings={standings} followers={followers} />
        <ul className="chain-legend">
          {legend
            .filter(({ fate }) => fate === "main" || present.has(fate))
            .map(({ fate, text }) => (
              <li key={fate}>
                <i className={fate} aria-hidden="true" />
                {text}
              </li>
            ))}
        </ul>
      </section>
      <aside className="chain-side">
        <SearchField {...props} isMain={(block) => standings.get(block) === "main"} />
        <Details {...props} tip={tip} standings={standings} followers={followers} />
      </aside>
    </div>
  );
}

function Details(props: DetailsProps): ReactNode {
  const { selection, moment, tip } = props;
  switch (selection?.kind) {
    case "block":
      return <BlockDetails key={selection.number} {...props} number={selection.number} />;
    case "payment":
      return <PaymentDetails key={selection.number} {...props} number={selection.number} />;
    case "participant":
      return <OwnerDetails {...props} owner={selection.number} tip={moment.tips[selection.number]} />;
    case "address":
      return <OwnerDetails {...props} owner={selection.owner} />;
    default:
      return <BlockDetails {...props} number={tip} />;
  }
}
