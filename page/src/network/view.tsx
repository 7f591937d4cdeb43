// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import { Boundary } from "../boundary";
import { Participants } from "../participants/participants";
import { Laboratory, RunEnding } from "../laboratory/laboratory";
import { Panel } from "../participants/panel";
import { NewestBlocks } from "../story/newest_blocks";
import { StoryCard } from "../story/card";
import type { ViewProps } from "../view";
import { FollowMenu } from "./following";
import { NetworkPicture } from "./picture";

/** The first view: the network, what happens in it, and the participant that the visitor chose, with what can be done to it. */
export function NetworkView(props: ViewProps & { actions?: ReactNode }): ReactNode {
  const { run, moment, names, selection, select, followed } = props;
  return (
    <>
      <section className="card network" aria-label="Network">
        <Boundary name="The network">
          <NetworkPicture run={run} moment={moment} names={names} selection={selection} select={select} followed={followed}>
            <FollowMenu {...props} />
          </NetworkPicture>
        </Boundary>
      </section>
      <div className="aside">
        <Boundary name="The story">
          <StoryCard run={run} moment={moment} names={names} followed={followed} />
        </Boundary>
        <RunEnding {...props} />
        <Boundary name="The newest blocks">
          <NewestBlocks {...props} />
        </Boundary>
        <Boundary name="The participants" shows={selection}>
          {selection?.kind === "participant" ? (
            <Panel {...props} who={selection.number}>
              {props.actions ?? <Laboratory {...props} who={selection.number} />}
            </Panel>
          ) : (
            <Participants {...props} />
          )}
        </Boundary>
      </div>
    </>
  );
}
