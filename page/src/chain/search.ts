// SPDX-License-Identifier: Apache-2.0
// Finds blocks, payments, participants and addresses by what people know of them.
import type { BlockNumber } from "#messages/run";
import type { Run } from "../moment";
import { genesis, type ByBlock } from "../numbers";
import { folded, isShortFor } from "../texts";
import type { Selection } from "../view";
import { ownerName, payerAndPayee, shortened } from "./owners";

interface Found {
  title: string;
  what: Exclude<Selection, null>;
}

type IsMain = (block: BlockNumber) => boolean;

const mostResults = 6;

/** The best matches first. */
export function search(run: Run, names: ByBlock<string>, query: string, isMain: IsMain): Found[] {
  const text = folded(query);
  if (text === "") return [];
  return [
    ...blocksByName(run, names, text, isMain),
    ...participants(run, text),
    ...byHash(run, names, text),
  ].slice(0, mostResults);
}

function blocksByName(run: Run, names: ByBlock<string>, text: string, isMain: IsMain): Found[] {
  const name = text.replace(/^(block|height)\s*/, "");
  const blocks = Array.from(run.blocks.keys());
  const found = blocks.filter((block) => names[block] === name || `${run.blocks[block].height}` === name);
  if (name === "genesis") found.push(genesis);
  found.sort((one, other) => Number(isMain(other)) - Number(isMain(one)) || one - other);
  return found.map((block) => foundBlock(run, names, block));
}

function foundBlock(run: Run, names: ByBlock<string>, number: BlockNumber): Found {
  const { miner } = run.blocks[number];
  const by = miner === null ? "" : `, found by ${run.world.participants[miner].name}`;
  return { title: `Block ${names[number]}${by}`, what: { kind: "block", number } };
}

function participants(run: Run, text: string): Found[] {
  const found: Found[] = [];
  run.world.participants.forEach(({ name }, number) => {
    if (folded(name).startsWith(text) || folded(name).includes(` ${text}`)) found.push({ title: name, what: { kind: "participant", number } });
  });
  return found;
}

function byHash(run: Run, names: ByBlock<string>, text: string): Found[] {
  const found: Found[] = [];
  run.blocks.forEach((block, number) => {
    if (isShortFor(text, block.hash)) found.push(foundBlock(run, names, number));
  });
  run.payments.forEach((payment, number) => {
    if (!isShortFor(text, payment.id)) return;
    const { from, to } = payerAndPayee(run.world, payment);
    found.push({ title: `Payment from ${from} to ${to}`, what: { kind: "payment", number } });
  });
  for (const owner of addressesIn(run)) {
    if (isShortFor(text, owner)) {
      found.push({ title: `Address ${shortened(ownerName(run.world, owner))}`, what: { kind: "address", owner } });
    }
  }
  return found;
}

/** Addresses that belong to no participant. */
function addressesIn(run: Run): Set<string> {
  const addresses = new Set<string>();
  const coins = [
    ...run.blocks.flatMap((block) => block.created),
    ...run.payments.flatMap((payment) => payment.outputs),
  ];
  for (const { owner } of coins) if (typeof owner === "string") addresses.add(owner);
  return addresses;
}
