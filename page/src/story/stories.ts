// SPDX-License-Identifier: Apache-2.0
// What the story card says. Each story has a heading and one to three sentences.
import { ownerName, payerAndPayee, partsOf, totalOf } from "../chain/owners";
import { ruleOf } from "../chain/rules";
import { counted } from "../chain/texts";
import { shortAmount } from "../amounts";
import { type Moment, type Run } from "../moment";
import { genesis } from "../numbers";
import type {
  BlockNumber,
  ByBlock,
  EventOf,
  Owner,
  ParticipantNumber,
  PaymentNumber,
  Result,
  World,
} from "../protocol";

export interface Story {
  title: string;
  text: string;
}

/** What a story is told about. */
export interface Scene {
  run: Run;
  moment: Moment;
  names: ByBlock<string>;
}

const words = ["no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten"];
const numberText = (count: number): string => words[count] ?? count.toLocaleString("en");
const capital = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** At most three sentences of what the program says. */
function sentences(text: string): string {
  const first = text.split(/(?<=[.!?]) (?=[A-Z])/).slice(0, 3);
  const whole = capital(first.join(" "));
  return /[.!?]$/.test(whole) ? whole : `${whole}.`;
}

const nameOf = (world: World, who: Owner | null): string => (who === null ? "Somebody" : ownerName(world, who));

export function beforeTheFirstRound({ run }: Scene): Story {
  const { participants } = run.world;
  const first = run.blocks[genesis].created.map((coin) => coin.amount);
  const isEqual = first.length === participants.length && first.every((amount) => amount === first[0]);
  return {
    title: `${capital(numberText(participants.length))} participants, one ledger`,
    text:
      `${isEqual ? `Each has ${shortAmount(first[0])} BZT and a copy of the ledger.` : "Each has a copy of the ledger."} ` +
      "There is no bank, so they must agree among themselves who owns what. Lines show who is connected to whom.",
  };
}

export function roundBegins(round: number): Story {
  return {
    title: `Round ${round} begins`,
    text: "Some participants pay others. Then all of them mine, until one finds the next block with these payments.",
  };
}

export function paymentSpreads({ run }: Scene, number: PaymentNumber): Story {
  const payment = run.payments[number];
  const { from, to } = payerAndPayee(run.world, payment);
  return {
    title: `${from} pays ${to} ${shortAmount(totalOf(partsOf(payment).paid))} BZT`,
    text:
      `${from} signs the payment and sends it to its peers. Everyone checks it and passes it on. ` +
      "It waits in their pools until it is in a block.",
  };
}

export function notPaid({ run }: Scene, who: ParticipantNumber, detail: string): Story {
  return { title: `${nameOf(run.world, who)} cannot pay`, text: `${capital(detail)}.` };
}

export function everyoneMines(): Story {
  return {
    title: "Everyone mines",
    text:
      "They look for a number that gives their new block a hash below the target. Only trying helps, so luck and " +
      "computing power decide. Whoever finds the block earns new money and the fees.",
  };
}

export function blockSpreads({ run, names }: Scene, number: BlockNumber): Story {
  const { miner, payments, created } = run.blocks[number];
  const name = nameOf(run.world, miner);
  return {
    title: `${name} found block ${names[number]}`,
    text:
      `It contains ${counted(payments.length, "payment")}, and ${name} earns ${shortAmount(totalOf(created))} BZT. ` +
      "The block goes from peer to peer. Everyone checks it before building on it.",
  };
}

export function keptSecret({ run, names }: Scene, number: BlockNumber): Story {
  const name = nameOf(run.world, run.blocks[number].miner);
  return {
    title: `${name} keeps block ${names[number]} secret`,
    text: `${name} is the attacker. The others know nothing of this block and go on mining on the block before it.`,
  };
}

export function blocksCompete({ run, names }: Scene, heads: BlockNumber[]): Story {
  const [one, other] = heads.slice(0, 2).sort((first, second) => first - second);
  const { height, previous, miner } = run.blocks[one];
  const rule = "The next block decides: the branch with more work wins, and the other";
  if (heads.length === 2 && run.blocks[other].previous === previous) {
    return {
      title: "Two blocks compete",
      text:
        `${nameOf(run.world, miner)} and ${nameOf(run.world, run.blocks[other].miner)} found block ${height} almost at ` +
        `the same time. Each participant keeps the one it received first. ${rule} block becomes stale.`,
    };
  }
  return {
    title: `${capital(numberText(heads.length))} branches compete`,
    text:
      `Some participants follow block ${names[one]}, others block ${names[other]}. Both branches are valid and have ` +
      `equal work. ${rule} blocks become stale.`,
  };
}

export function reorganisation({ run, names }: Scene, winner: BlockNumber, loser: BlockNumber): Story {
  const { previous } = run.blocks[winner];
  return {
    title: `Block ${names[winner]} decides`,
    text:
      `It builds on block ${names[previous ?? genesis]}, so this branch has more work than the one with block ` +
      `${names[loser]}. Whoever followed block ${names[loser]} changes to the longer branch. That is a reorganisation.`,
  };
}

export function allAgree({ run, names }: Scene, tip: BlockNumber): Story {
  const { payments } = run.blocks[tip];
  const confirmed = payments.length === 1 ? "Its payment is" : `Its ${numberText(payments.length)} payments are`;
  return {
    title: `All agree on block ${names[tip]}`,
    text:
      "Everyone has checked the block and follows it, so all have the same ledger. " +
      (payments.length > 0 ? `${confirmed} confirmed.` : "It contains no payments."),
  };
}

export function roundsOver(): Story {
  return {
    title: "The rounds are over",
    text: "The nodes keep running. Choose a participant and let it pay: then all of them mine until the payment is in a block.",
  };
}

export function blockRefused({ run, names }: Scene, event: EventOf<"blockRefused">): Story {
  const rule = ruleOf(event.rule);
  const miner = nameOf(run.world, run.blocks[event.block].miner);
  return {
    title: `Block ${names[event.block]} is refused`,
    text: `${nameOf(run.world, event.who)} checked ${miner}'s block, and it breaks a rule. ${rule.title}. ${rule.meaning}`,
  };
}

export function paymentRefused({ run }: Scene, event: EventOf<"paymentRefused">): Story {
  const rule = ruleOf(event.rule);
  const { from } = payerAndPayee(run.world, run.payments[event.payment]);
  return {
    title: `A payment by ${from} is refused`,
    text: `${nameOf(run.world, event.who)} does not pass it on. ${rule.title}. ${rule.meaning}`,
  };
}

export function doubleSpend({ run }: Scene, who: ParticipantNumber, payment: PaymentNumber): Story {
  const { from } = payerAndPayee(run.world, run.payments[payment]);
  return {
    title: `${from} spends a coin twice`,
    text:
      `${nameOf(run.world, who)} received two payments of the same coin. It keeps the one that came first and refuses ` +
      "the other. At most one of them can ever be in the ledger.",
  };
}

export function crashed({ run }: Scene, who: ParticipantNumber): Story {
  const name = nameOf(run.world, who);
  return {
    title: `${name} has stopped`,
    text: `${name} sends nothing and hears nothing. The others go on without it, because the network depends on nobody.`,
  };
}

export function restarted({ run }: Scene, who: ParticipantNumber): Story {
  const name = nameOf(run.world, who);
  return {
    title: `${name} is back`,
    text: `${name} asks its peers for the blocks that it missed and checks each of them. Then it has the same ledger again.`,
  };
}

/** While a partition lasts. `detail` says who is cut off. */
export function partition(detail: string, areBranches: boolean): Story {
  return {
    title: "The network is cut in two",
    text:
      `${capital(detail.replace(/^a partition cuts/, "A partition cuts"))}. ` +
      (areBranches
        ? "Each side has found blocks of its own, so there are two ledgers now. Only one of them will last."
        : "Both sides go on, and neither hears what the other pays or mines."),
  };
}

export function fault(detail: string): Story {
  const consequences: [RegExp, string][] = [
    [/is healed/, "Both sides hear of each other's blocks again. The branch with more work becomes the ledger of all."],
    [/is cut$/, "Messages must take another way. If there is none, some participants hear nothing new."],
    [/works again$/, "The two tell each other what they have missed."],
    [/clock/, "Each participant has a clock of its own. A block with a time too far ahead is refused for a while."],
  ];
  const known = consequences.find(([pattern]) => pattern.test(detail));
  return { title: capital(detail), text: known?.[1] ?? "The participants cope with that by themselves." };
}

export function attackGoesOn({ run }: Scene, what: string): Story {
  return { title: `Attack: ${run.world.attack}`, text: sentences(what) };
}

export function attackEnded(attack: NonNullable<Result["attack"]>): Story {
  return { title: attack.succeeded ? "The attack succeeded" : "The attack failed", text: sentences(attack.detail) };
}

export function runEnded({ run }: Scene, result: Result): Story {
  const { blocks, payments, tips, isBalanced } = result;
  const all = numberText(run.world.participants.length);
  return {
    title: tips === 1 ? `All ${all} have the same ledger` : `The run ends with ${numberText(tips)} different tips`,
    text:
      `It has ${counted(blocks.mainChain, "block")} and ${counted(payments.confirmed, "confirmed payment")}. ` +
      (isBalanced
        ? "All balances together are exactly the money that was issued: nobody lost or invented any."
        : "The balances do not add up to the money that was issued."),
  };
}
