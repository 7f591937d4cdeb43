// SPDX-License-Identifier: Apache-2.0
// What the pictures are made of.
import type { CSSProperties, ReactNode } from "react";
import type { BlockNumber, Owner, ParticipantNumber, PaymentNumber } from "#messages/run";
import { partsOf, totalOf } from "../../../chain/owners";
import { t } from "../../../language/language";
import { rich, richPlural } from "../../../language/rich";
import { amountText, type Run } from "../../../moment";
import { participantNumber } from "../../../numbers";
import { listOf } from "../../wording";
import type { Scene } from "../facts/chains";
import type { WallProps } from "../fields";

export type PictureProps = WallProps & Scene;

/** A larger class is drawn without names, which nobody could read. */
export const namedMax = 42;
/** The most blocks in a row. */
const blocksMax = 6;
const listedCharactersMax = 26;

export function Name({ run, who }: { run: Run; who: Owner | null }): ReactNode {
  return typeof who === "number" && who < run.world.participants.length ? <bdi>{run.world.participants[who].name}</bdi> : t("a stranger");
}

/** "Mina, Jonas and 3 more": as many names as fit half a line, and each once. */
export function Names({ run, students }: { run: Run; students: ParticipantNumber[] }): ReactNode {
  const all = Array.from(new Set(students));
  const lengthOf = (count: number): number => all.slice(0, count).map((who) => run.world.participants[who].name).join(", ").length;
  const named = all.slice(0, listedCharactersMax).filter((_, index) => index === 0 || lengthOf(index + 1) <= listedCharactersMax);
  const names = named.map((who) => <Name key={who} run={run} who={who} />);
  if (named.length === all.length) return listOf(names);
  const first = names.flatMap((name) => [", ", name]).slice(1);
  return richPlural("{names} and {count} more", "{names} and {count} more", all.length - named.length, { names: first });
}

/** "Mina pays Omar 2.50 BZT". */
export function Paid({ run, payment }: { run: Run; payment: PaymentNumber }): ReactNode {
  const { payer, paid } = partsOf(run.payments[payment]);
  return rich("{payer} pays {payee} {amount} BZT", {
    payer: <Name run={run} who={payer} />,
    payee: <Name run={run} who={paid[0].owner} />,
    amount: amountText(totalOf(paid)),
  });
}

export interface Tile {
  /** Classes: a colour of the style sheet, and "full", "tinted" or "outlined". */
  look?: string;
  value?: string;
}

interface CrowdProps extends WallProps {
  tileOf: (who: ParticipantNumber) => Tile;
  /** Puts tiles of one look together, from left to right. */
  isGrouped?: boolean;
  /** Makes the tiles buttons. */
  choose?: (who: ParticipantNumber) => void;
}

/** A tile for each student, in the order of the seats. Tiles that have no name and cannot be chosen are grouped by their looks. */
export function Crowd({ wall: { state, present }, tileOf, isGrouped, choose }: CrowdProps): ReactNode {
  const students = state.students.flatMap(({ name, isRemoved }, seat) => (isRemoved ? [] : [{ name, who: participantNumber(seat) }]));
  const isNamed = students.length <= namedMax;
  const columns = isNamed ? Math.min(6, Math.ceil(Math.sqrt(students.length))) : Math.ceil(Math.sqrt((choose ? 1 : 4) * students.length));
  const size = { "--columns": columns, "--rows": Math.ceil(students.length / columns) } as CSSProperties;
  const tiles = students.map((student) => ({ ...student, look: "", ...tileOf(student.who) }));
  if (isGrouped) tiles.sort((one, other) => one.look.localeCompare(other.look, "en"));
  else if (!isNamed && !choose) tiles.sort((one, other) => (one.look === other.look ? 0 : one.look < other.look ? 1 : -1));
  return (
    <ul className={isNamed ? "crowd" : "crowd nameless"} style={{ ...size, gridAutoFlow: isGrouped ? "column" : "row" }}>
      {tiles.map(({ name, who, look, value }) => {
        const content = (
          <>
            <bdi className={isNamed ? undefined : "unseen"}>{name}</bdi> {value && <b>{value}</b>}
          </>
        );
        return (
          <li key={who} title={name} className={present[who] ? look : `${look} away`}>
            {choose ? <button type="button" className="plain" onClick={() => choose(who)}>{content}</button> : content}
          </li>
        );
      })}
    </ul>
  );
}

interface RowProps {
  run: Run;
  /** A number of blocks stands for secret ones, of which only that is known. */
  blocks: BlockNumber[] | number;
  look: string;
  /** The length of the longest row in the picture, so that blocks of one height are above each other. */
  longest?: number;
  /** Its block gets a mark. */
  payment?: PaymentNumber;
}

/** The newest blocks of a branch. If some do not fit, the first place counts them. */
export function BlockRow({ run, blocks, look, longest, payment }: RowProps): ReactNode {
  const all = typeof blocks === "number" ? Array.from({ length: blocks }, () => null) : blocks.map((block) => run.blocks[block]);
  const length = longest ?? all.length;
  const hidden = length > blocksMax ? Math.min(all.length, length - blocksMax + 1) : 0;
  const hasPayment = (block: (typeof all)[number]): boolean => payment !== undefined && block?.payments.includes(payment) === true;
  const mark = <i role="img" aria-label={t("has the payment")} />;
  return (
    <ul className={`block-row ${look}`}>
      {hidden > 0 && (
        <li className="earlier">
          <b>…</b> <span>{t("{blocks} more", { blocks: hidden })}</span> {all.slice(0, hidden).some(hasPayment) && mark}
        </li>
      )}
      {all.slice(hidden).map((block, index) => (
        <li key={block?.hash ?? index}>
          <b>{block ? block.height : "?"}</b> <span>{!block ? t("secret") : block.previous === null ? t("the start") : <Name run={run} who={block.miner} />}</span>
          {hasPayment(block) && mark}
        </li>
      ))}
    </ul>
  );
}

/** One of two branches that compete. */
export function Lane({ title, detail, ...row }: RowProps & { title: string; detail: string }): ReactNode {
  return (
    <div className={`lane ${row.look}`}>
      <p>
        <b>{title}</b> <span>{detail}</span>
      </p>
      <BlockRow {...row} />
    </div>
  );
}

/** A headline, a drawing, and a sentence that says what it means. */
export function Figure({ title, note, children }: { title: ReactNode; note: ReactNode; children: ReactNode }): ReactNode {
  return (
    <>
      <h2>{title}</h2>
      {children}
      <p className="note">{note}</p>
    </>
  );
}
