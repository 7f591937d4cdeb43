// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import type { Team } from "#messages/class";
import type { ParticipantNumber } from "#messages/run";
import { plural, t } from "../../../language/language";
import { rich, richPlural } from "../../../language/rich";
import { participantNumber } from "../../../numbers";
import { shareText } from "../../../texts";
import { commonChain, followersOf, type Fate } from "../facts/chains";
import { isTakenBack, publicationsOf, raceOf, type Publication } from "../facts/race";
import { BlockRow, Crowd, Figure, Lane, Name, Paid, type PictureProps, type Tile } from "./parts";

function fateOf(fate: Fate, payment: ReactNode): ReactNode {
  if (fate === "confirmed") return rich("“{payment}” is in the ledger.", { payment });
  return fate === "waiting" ? rich("“{payment}” waits for a block.", { payment }) : rich("“{payment}” is in the ledger no more.", { payment });
}

function standingOf(lead: number, name: ReactNode): ReactNode {
  if (lead > 0) return richPlural("The team of {name} is {count} block ahead", "The team of {name} is {count} blocks ahead", lead, { name });
  if (lead < 0) return richPlural("The team of {name} is {count} block behind", "The team of {name} is {count} blocks behind", -lead, { name });
  return rich("The team of {name} is level with the class", { name });
}

function resultOf(publication: Publication, name: ReactNode): ReactNode {
  if (isTakenBack(publication)) return rich("The team of {name} took the payment back", { name });
  return publication.hasWon ? rich("The team of {name} won the race", { name }) : rich("The team of {name} has published its chain", { name });
}

const classTitle = (blocks: number): string => plural("Class: {count} block", "Class: {count} blocks", blocks);
const teamTitle = (blocks: number): string => plural("Team: {count} block", "Team: {count} blocks", blocks);
const miningText = (share: number): string => t("{share} of mining", { share: shareText(share) });

function Secret(props: PictureProps & { team: Team }): ReactNode {
  const { run, moment, team } = props;
  const { leader, payment, ofClass, secretBlocks } = raceOf(props, team);
  const lead = secretBlocks - ofClass.length;
  const longest = Math.max(secretBlocks, ofClass.length);
  const tileOf = (who: ParticipantNumber): Tile => ({ look: team.members.includes(who) ? "second tinted" : moment.mining[who] ? "first outlined" : "" });
  const classShare = moment.mining.every((mines, who) => !mines || team.members.includes(who)) ? t("nobody mines") : miningText(1 - team.share / 1000);
  const title = standingOf(lead, <Name run={run} who={leader} />);
  const note = payment !== undefined && (
    <>
      <i className="swatch payment full round" /> {rich("At stake: {payment}.", { payment: <Paid run={run} payment={payment} /> })}{" "}
    </>
  );
  return (
    <Figure title={title} note={<>{note}{t("The longer chain wins.")}</>}>
      <Lane {...{ run, longest, payment }} blocks={ofClass} look="first" title={classTitle(ofClass.length)} detail={classShare} />
      <Lane {...{ run, longest }} blocks={secretBlocks} look="second secret" title={teamTitle(secretBlocks)} detail={miningText(team.share / 1000)} />
      <Crowd {...props} tileOf={tileOf} />
    </Figure>
  );
}

function Published(props: PictureProps & { publication: Publication }): ReactNode {
  const { run, publication } = props;
  const { leader, payment, ofClass, ofTeam, hasWon, fate } = publication;
  const converts = followersOf(props, ofTeam[0]);
  const title = resultOf(publication, <Name run={run} who={leader} />);
  const note = payment === undefined || !fate ? t("Every phone follows the longest valid chain that it knows.") : (
    <>
      <i className="swatch payment full round" /> {fateOf(fate, <Paid run={run} payment={payment} />)}
    </>
  );
  const both = { run, payment, longest: ofTeam.length };
  return (
    <Figure title={title} note={note}>
      <Lane {...both} blocks={ofClass} look={hasWon ? "first undone" : "first"} title={classTitle(ofClass.length)} detail={hasWon && ofClass.length > 0 ? t("undone") : ""} />
      <Lane {...both} blocks={ofTeam} look="second" title={teamTitle(ofTeam.length)} detail={plural("followed by {count}", "followed by {count}", converts.length)} />
      <Crowd {...props} tileOf={(who) => ({ look: converts.includes(who) ? "second tinted" : "first tinted" })} />
    </Figure>
  );
}

/** The sixth task: the race of the team, or how the last one has ended. */
export function RacePicture(props: PictureProps): ReactNode {
  const { run, moment, wall } = props;
  if (wall.team) return <Secret {...props} team={wall.team} />;
  const { endedTeam } = wall;
  const publication = publicationsOf(props).at(-1);
  if (publication && !endedTeam) return <Published {...props} publication={publication} />;
  const title = endedTeam
    ? rich("The team of {name} ended without publishing", { name: <Name run={run} who={participantNumber(endedTeam.leader)} /> })
    : t("Who takes a payment back?");
  const note = endedTeam?.isByRestart
    ? t("The teacher's program was restarted. The team and its secret blocks are lost.")
    : t("Pay, wait for a block, and lead a team. It must mine a longer chain without that payment.");
  return (
    <Figure title={title} note={note}>
      <BlockRow run={run} blocks={commonChain(props)} look="first" />
      <Crowd {...props} tileOf={(who) => ({ look: moment.mining[who] ? "first outlined" : "" })} />
    </Figure>
  );
}
