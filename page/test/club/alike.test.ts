// SPDX-License-Identifier: Apache-2.0
// A generated club whose treasurer gives each order to the program in the terminal and to the desk's module, in either order. Both must
// refuse it, or else the second must find all of it done, and add nothing to the chain.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import type { DeskOrder, Member } from "#messages/desk";
import { ProgramError } from "../../src/channel/channel";
import { randomHex } from "../../src/wallet/worker/module";
import { randomOf } from "../random";
import { Evening } from "../wallet/evening";

/** An order as the desk gets it, and as the terminal does. */
type Action = [Omit<DeskOrder, "key">, string[]];

const steps = 120;
const doubts: Record<string, string> = {
  name: "similar-name,lost-wallet",
  "top-up": "repeat,unconfirmed,left",
  send: "repeat,unconfirmed,left",
  book: "repeat,paid-ahead,cash-box",
  request: "repeat",
  withdraw: "paid-dues",
  refund: "cash-box",
  "cash-out": "unconfirmed,lost-wallet,cash-box",
};

void test("terminal and desk make the same chain, or the same refusal", { timeout: 1_200_000 }, async (context) => {
  const club = new Evening();
  const { founder } = club;
  context.after(() => founder.end());
  await club.found(context);
  const random = randomOf(Number(process.env.SEED ?? 1));
  const pick = <Item>(items: readonly Item[]): Item => items[random(items.length)];
  const desk = (): ReturnType<Evening["deskView"]> => club.deskView();

  const actionsOn = async ({ id, name }: Member, step: number): Promise<Action> => {
    const [members, amount, run] = [[id], pick(["1", "5", "12.50"]), `Month ${Math.floor(step / 30) + pick([0, 1])}`];
    const keyed = (...words: string[]): string[] => [...words, "--idempotency-key", `random-${step}`];
    const book = (booking: string, isOfMember: boolean, isReversal = random(3) === 0): Action => [
      { kind: "book", booking, amount, isReversal, text: "Why", members: isOfMember ? members : [] },
      keyed("book", booking.replaceAll(" ", "-"), amount, "--note", "Why", ...(isOfMember ? ["--member", name] : []), ...(isReversal ? ["--reverse"] : [])),
    ];
    const paid = async (): Promise<{ id: string; output: number }> => {
      const phone = club.phones.find((each) => each.address() === desk().members.find((member) => member.id === id)?.address) ?? club.phones[2];
      await phone.sync();
      if (Number(phone.view().balance.own) >= 1) phone.pay({ address: phone.view().club?.treasurer, amount: "1" });
      await club.settle([phone, club.desk]);
      return pick(desk().rows.filter(({ sign, party }) => sign === "+" && party !== "none").slice(0, 3)) ?? { id: randomHex(32), output: 0 };
    };
    const makers: (() => Action | Promise<Action>)[] = [
      async () => (await club.newPhone().then((phone) => phone.address()).then((code): Action => [{ kind: "add", text: `New ${step}`, code }, ["name", `New ${step}`, code]])),
      async () => {
        const code = random(3) === 0 ? (desk().bar?.address ?? "") : (await club.newPhone()).address();
        return [{ kind: "replace", members, code }, ["name", name, code]];
      },
      () => [{ kind: "lose", members }, ["name", name, "--lost"]],
      () => (random(3) === 0 ? [{ kind: "leave", members }, ["name", name, "--left"]] : book("write-off", true)),
      (text = pick([`Zoë ${step}`, "Mia"])) => [{ kind: "rename", members, text }, ["name", text, "--was", name]],
      () => [{ kind: "topUp", members, amount }, keyed("top-up", name, amount)],
      () => [{ kind: "expense", members, amount, text: "Crates" }, keyed("send", name, amount, "--note", "Crates")],
      () => book(pick(["dues in cash", "dues by bank", "charge"]), true),
      () => book(pick(["dues in cash", "dues by bank", "opening debt"]), true),
      () => book(pick(["cash in", "cash spent", "bank spending", "cash to bank"]), random(10) === 0),
      ...[0, 1].map(() => (): Action => {
        writeFileSync(join(founder.folder, "dues.csv"), `name,amount\n${name},${amount}\n`);
        return [{ kind: "charge", members, amount, text: run }, ["request", "--table", "dues.csv", "--note", "Dues", "--run", run]];
      }),
      () => [{ kind: "withdraw", text: run }, ["withdraw", "--run", run]],
      () => paid().then(({ id: sale, output }) => [{ kind: "refund", id: sale, output }, ["refund", sale]]),
      () => paid().then(({ id: sale, output }) => [{ kind: "cashOut", id: sale, output }, ["cash-out", "--payment", sale]]),
    ];
    return pick(makers)();
  };

  const seen = new Set<string>();
  for (let step = 0; step < steps; step += 1) {
    await club.settle([club.desk]);
    const [order, words] = await actionsOn(pick(desk().members), step);
    const fronts = {
      desk: () => club.order(order, `${step}`).catch((error: unknown) => (error instanceof ProgramError ? error.failure.what : assert.fail(error as Error))),
      terminal: () =>
        founder.run(["wallet", ...words, "--despite", doubts[words[0]], "--password-file", "password", "--data", "chess"]).then(
          () => undefined,
          (error: unknown) => ((error as { code: number }).code <= 3 ? (error as { stderr: string }).stderr : assert.fail(error as Error)),
        ),
    };
    const turns = random(2) === 0 ? (["desk", "terminal"] as const) : (["terminal", "desk"] as const);
    const [blocks, refusals] = [[await founder.call("getblockcount")], [] as unknown[]];
    for (const front of turns) {
      refusals.push(await fronts[front]());
      await club.settle([club.desk]);
      blocks.push(await founder.call("getblockcount"));
    }
    const story = `step ${step}, ${turns[0]} first: ${words.join(" ")}: ${refusals.join(" / ")}`;
    assert.equal(blocks[2], blocks[1], story);
    assert.equal(Boolean(refusals[0]), Boolean(refusals[1]), story);
    if (refusals[0]) assert.equal(blocks[1], blocks[0], story);
    seen.add(refusals[0] ? "refusal" : blocks[1] === blocks[0] ? "nothing" : `${order.kind} ${turns[0]}`);
  }
  context.diagnostic([...seen].sort().join(", "));
  assert.ok(seen.has("refusal") && seen.size > 18, [...seen].join());
});
