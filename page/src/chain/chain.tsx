// SPDX-License-Identifier: Apache-2.0
// The tree of blocks at the moment that is shown, and beside it what the visitor has chosen.
import type { ReactNode } from "react";
import { Boundary } from "../boundary";
import { headsAt, type Standing, standingsAt } from "../standings";
import { counted } from "../texts";
import type { ViewProps } from "../view";
import { BlockDetails } from "./block_details";
import "./chain.css";
import { OwnerDetails } from "./owner_details";
import { PaymentDetails } from "./payment_details";
import { SearchField } from "./search_field";
import { drawnBlocks, type DetailsProps } from "./tree";
import { TreePicture } from "./tree_picture";

const legend: { standing: Standing; look: string; text: string }[] = [
  { standing: "secret", look: "secret", text: "only its finder has it" },
  { standing: "stale", look: "stale", text: "stale" },
  { standing: "refused", look: "refused", text: "refused" },
];

export function Chain(props: ViewProps): ReactNode {
  const { run, moment, selection, followed } = props;
  const state = standingsAt(run, moment);
  const { standings } = state;
  const drawn = drawnBlocks({ run, standings, selection });
  const present = new Set(drawn.map((block) => standings.get(block)));
  return (
    <div className="explorer">
      <section className="card chain-picture" aria-label="The tree of blocks">
        <Boundary name="The tree of blocks">
          <TreePicture {...props} {...state} />
        </Boundary>
        <ul className="legend">
          <li>← block before</li>
          {legend
            .filter(({ standing }) => present.has(standing))
            .map(({ look, text }) => (
              <li key={look}>
                <i className={`frame-mark ${look}`} aria-hidden="true" />
                {text}
              </li>
            ))}
          {drawn.length < standings.size && <li>not drawn: {counted(standings.size - drawn.length, "invalid block")}</li>}
          {(selection?.kind === "payment" || followed?.kind === "payment") && (
            <li>
              <i className="mark payment" aria-hidden="true" />
              has the payment
            </li>
          )}
        </ul>
      </section>
      <aside className="chain-side">
        <Boundary name="The search">
          <SearchField {...props} isMain={(block) => standings.get(block) === "main"} />
        </Boundary>
        <Boundary name="The details" shows={selection}>
          <Details {...props} {...state} />
        </Boundary>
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
      return <BlockDetails {...props} number={headsAt(props.run, moment).at(0) ?? tip} />;
  }
}
