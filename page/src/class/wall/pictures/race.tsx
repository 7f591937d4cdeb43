// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import type { ParticipantNumber } from "../../../protocol";
import { counted, shareText } from "../../../texts";
import type { Team } from "../../protocol";
import { commonChain, followersOf } from "../facts/chains";
import { isTakenBack, publicationsOf, raceOf, type Publication } from "../facts/race";
import { BlockRow, Crowd, Figure, Lane, Name, Paid, type PictureProps, type Tile } from "./parts";

const fates = { confirmed: "is in the ledger", waiting: "waits for a block", gone: "is in the ledger no more" };

function Secret(props: PictureProps & { team: Team }): ReactNode {
  const { run, moment, team } = props;
  const { leader, payment, ofClass, secretBlocks } = raceOf(props, team);
  const lead = secretBlocks - ofClass.length;
  const longest = Math.max(secretBlocks, ofClass.length);
  const tileOf = (who: ParticipantNumber): Tile => ({ look: team.members.includes(who) ? "second tinted" : moment.mining[who] ? "first outlined" : "" });
  const classShare = moment.mining.every((mines, who) => !mines || team.members.includes(who)) ? "nobody mines" : `${shareText(1 - team.share / 1000)} of mining`;
  const title = (
    <>
      The team of <Name run={run} who={leader} /> is {lead === 0 ? "level with the class" : `${counted(Math.abs(lead), "block")} ${lead > 0 ? "ahead" : "behind"}`}
    </>
  );
  const note = payment !== undefined && (
    <>
      <i className="swatch payment full round" /> At stake: <Paid run={run} payment={payment} />.{" "}
    </>
  );
  return (
    <Figure title={title} note={<>{note}The longer chain wins.</>}>
      <Lane {...{ run, longest, payment }} blocks={ofClass} look="first" title={`Class: ${ofClass.length}`} detail={classShare} />
      <Lane {...{ run, longest }} blocks={secretBlocks} look="second secret" title={`Team: ${secretBlocks}`} detail={`${shareText(team.share / 1000)} of mining`} />
      <Crowd {...props} tileOf={tileOf} />
    </Figure>
  );
}

function Published(props: PictureProps & { publication: Publication }): ReactNode {
  const { run, publication } = props;
  const { leader, payment, ofClass, ofTeam, hasWon, fate } = publication;
  const converts = followersOf(props, ofTeam[0]);
  const deed = isTakenBack(publication) ? "took the payment back" : hasWon ? "won the race" : "has published its chain";
  const title = (
    <>
      The team of <Name run={run} who={leader} /> {deed}
    </>
  );
  const note = payment === undefined || !fate ? "Every phone follows the longest valid chain that it knows." : (
    <>
      <i className="swatch payment full round" /> “<Paid run={run} payment={payment} />” {fates[fate]}.
    </>
  );
  const both = { run, payment, longest: ofTeam.length };
  return (
    <Figure title={title} note={note}>
      <Lane {...both} blocks={ofClass} look={hasWon ? "first undone" : "first"} title={`Class: ${ofClass.length}`} detail={hasWon && ofClass.length > 0 ? "undone" : ""} />
      <Lane {...both} blocks={ofTeam} look="second" title={`Team: ${ofTeam.length}`} detail={`followed by ${converts.length}`} />
      <Crowd {...props} tileOf={(who) => ({ look: converts.includes(who) ? "second tinted" : "first tinted" })} />
    </Figure>
  );
}

/** The sixth task: the race of the team, or how the last published one has ended. */
export function RacePicture(props: PictureProps): ReactNode {
  const { run, moment, wall } = props;
  if (wall.team) return <Secret {...props} team={wall.team} />;
  const publication = publicationsOf(props).at(-1);
  if (publication) return <Published {...props} publication={publication} />;
  return (
    <Figure title="Who takes a payment back?" note="Pay, wait for a block, and lead a team. It must mine a longer chain without that payment.">
      <BlockRow run={run} blocks={commonChain(props)} look="first" />
      <Crowd {...props} tileOf={(who) => ({ look: moment.mining[who] ? "first outlined" : "" })} />
    </Figure>
  );
}
