// SPDX-License-Identifier: Apache-2.0
// The ten participants and their links. Those that the student may choose are buttons.
import type { CSSProperties, ReactNode } from "react";
import type { Link, ParticipantNumber } from "#messages/run";
import { t } from "../../language/language";
import { linkName, type Moment, type Run } from "../../moment";
import { Face, type Mood } from "../drawings/face";
import { Coin, Thing, type ThingName } from "../drawings/things";
import { alice, bob, carol, dave, erin, everybody, frank, grace, heidi, ivan, nameOf, you } from "../world";

export const links: Link[] = [[alice, bob], [alice, grace], [alice, heidi], [bob, carol], [carol, dave], [dave, erin], [dave, you], [erin, frank], [erin, ivan]];

/** Where each participant stands, in percent of the picture. */
const xs = [22, 31, 43, 57, 73, 91, 8, 8, 90, 70];
const ys = [58, 18, 70, 36, 17, 22, 18, 76, 66, 76];

/** What a participant knows: a sign beside its face, a class that gives the colour, and the same in words for a screen reader. */
export interface Mark {
  sign: string;
  look: "first" | "second" | "payment" | "refused";
  meaning: string;
}

interface Props {
  shown: { run: Run; moment: Moment };
  markOf?: (who: ParticipantNumber) => Mark | null;
  moodOf?: (who: ParticipantNumber) => Mood;
  /** What a participant holds while it does not mine. */
  thingOf?: (who: ParticipantNumber) => ThingName | false;
  /** The links that have scissors. `cut` gets the index of one. */
  cuttable?: Link[];
  cut?: (index: number) => void;
  /** Those to whom the student hands a payment directly. */
  handed?: { to: ParticipantNumber; look: Mark["look"] }[];
  /** Bicycles, which go from their sellers to the student. One that is not paid leaves a gap. */
  bicycles?: { seller: ParticipantNumber; isDelivered: boolean; isUnpaid: boolean }[];
  choosable?: ParticipantNumber[];
  choose?: (who: ParticipantNumber) => void;
}

const placed = (x: number, y: number): CSSProperties => ({ left: `${x}%`, top: `${y}%` });
const middleOf = ([one, other]: Link): CSSProperties => placed((xs[one] + xs[other]) / 2, (ys[one] + ys[other]) / 2);

function Flights({ run, moment: { at }, markOf }: Props["shown"] & Pick<Props, "markOf">): ReactNode {
  return run.transfers.map(({ from, to, leaves, arrives, what }, index) => {
    if (at < leaves || at >= arrives) return null;
    const along = (values: number[]): number => values[from] + ((values[to] - values[from]) * (at - leaves)) / (arrives - leaves);
    return <i key={index} className={`flight ${what === "payment" ? "coin" : "is-block"} ${markOf?.(from)?.look ?? "ink"}`} style={placed(along(xs), along(ys))} />;
  });
}

function Bicycle({ seller, isDelivered, isUnpaid, index }: NonNullable<Props["bicycles"]>[number] & { index: number }): ReactNode {
  const holder = isDelivered ? you : seller;
  return (
    <>
      {isUnpaid && (
        <i className="bicycle lost" style={placed(xs[seller], ys[seller])}>
          <Thing name="bicycle" />
        </i>
      )}
      <i className={isDelivered ? `bicycle owned-${index}` : "bicycle"} role="img" aria-label={`${t("A bicycle")}: ${nameOf(holder)}`} style={placed(xs[holder], ys[holder])}>
        <Thing name="bicycle" />
      </i>
    </>
  );
}

export function People({ shown, markOf, moodOf, thingOf, cuttable = [], cut, handed = [], bicycles = [], choosable = [], choose }: Props): ReactNode {
  const isCut = ([one, other]: Link): boolean => !shown.moment.connected.has(linkName(one, other));
  return (
    <div className="people" role="group" aria-label={t("The ten participants")}>
      <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
        {links.map((link) => !isCut(link) && <path key={link.join()} d={`M${link.map((who) => `${xs[who]} ${ys[who]}`).join("L")}`} />)}
        {handed.map(({ to, look }) => (
          <path key={to} className={`handed ${look}`} d={`M${xs[you]} ${ys[you]}${xs[to] < xs[you] ? `Q${xs[to] + 8} 95` : "L"} ${xs[to]} ${ys[to]}`} />
        ))}
      </svg>
      {links.filter(isCut).map(([one, other]) => (
        <span key={`${one} ${other}`} className="gap" role="img" aria-label={t("The link between {one} and {other} is cut", { one: nameOf(one), other: nameOf(other) })} style={middleOf([one, other])} />
      ))}
      <Flights {...shown} markOf={markOf} />
      {handed.map(({ to, look }) => (
        <i key={to} className={`handed-coin ${look}`} style={{ ...placed(xs[to], ys[to]), "--x": `${xs[you]}%`, "--y": `${ys[you]}%` } as CSSProperties}>
          <Coin />
        </i>
      ))}
      {cuttable.map((link, index) => (
        <button key={index} type="button" className="cutter" aria-label={t("Cut between {one} and {other}", { one: nameOf(link[0]), other: nameOf(link[1]) })} style={middleOf(link)} onClick={() => cut?.(index)}>
          <Thing name="scissors" />
        </button>
      ))}
      {everybody.map((who) => {
        const mark = markOf?.(who);
        const classes = ["person", who === you ? "you" : "", mark ? `marked ${mark.look}` : "", shown.moment.mining[who] ? "mines" : ""];
        const label = mark ? `${nameOf(who)}: ${mark.meaning}` : nameOf(who);
        const shared = { className: classes.join(" "), style: placed(xs[who], ys[who]), "aria-label": label, "data-sign": mark?.sign };
        const thing = shown.moment.mining[who] ? "pick" : thingOf?.(who);
        const content = (
          <>
            <Face who={who} mood={moodOf?.(who)} />
            {thing && <Thing name={thing} />}
            <span translate={who === you ? undefined : "no"}>{nameOf(who)}</span>
          </>
        );
        return choosable.includes(who) ? (
          <button key={who} type="button" {...shared} onClick={() => choose?.(who)}>
            {content}
          </button>
        ) : (
          <div key={who} role="img" {...shared}>
            {content}
          </div>
        );
      })}
      {bicycles.map((bicycle, index) => (
        <Bicycle key={bicycle.seller} {...bicycle} index={index} />
      ))}
    </div>
  );
}
