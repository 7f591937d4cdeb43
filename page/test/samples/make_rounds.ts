// SPDX-License-Identifier: Apache-2.0
// Lets the program BEZANT write the files of a club with its own money and four signers to the new folder SAMPLES, and notes what
// it says about them. tests/samples/README.md tells the club's story.
import assert from "node:assert/strict";
import { cpSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { eventually, openBrowser } from "../browser/visit";
import { Founder } from "../wallet/founder";
import { ChromiumPhone, password, phoneSize } from "../wallet/phone";
import { folder, keepClub, note } from "./making";
import { statementOf, storedRecord, type RoundsLinks, type SignedPhoneSample } from "./samples";

// Links and files keep these ports. No system gives such ports to a test that asks for a free one.
const [ada, ben, cy, dee] = [0, 1, 2, 3].map((index) => Object.assign(new Founder(), { port: 17440 + index, peerPort: 17450 + index }));
const members = Object.entries({ ben, cy, dee });
const run = async (words: string, ...more: string[]): Promise<string> => (await ada.run([...words.split(" "), ...more])).trim();
const ask = async <Answer>(words: string, ...more: string[]): Promise<Answer> => JSON.parse(await run(words, ...more)) as Answer;
const linksOf = async (printed: Promise<string>): Promise<string[]> => [JSON.parse(await printed) as { link: string }].flat().map(({ link }) => link);
const request = (words: string, ...more: string[]): Promise<string[]> => linksOf(run(`wallet request --json ${words}`, ...more));
const isWell = (): Promise<void> => eventually(async () => assert.match(await run("status"), /^All is well.*4 of 4 answer/s));
const reaches = (machine: Founder, blocks: number): Promise<void> =>
  eventually(async () => assert.equal(Number(await machine.run(["rpc", "getblockcount"])), blocks));

/** Runs a step that pays once, and waits until the machine has the block. */
async function inBlock<Value>(step: () => Promise<Value>, machine = ada): Promise<Value> {
  const blocks = Number(await machine.run(["rpc", "getblockcount"]));
  const value = await step();
  await reaches(machine, blocks + 1);
  return value;
}

const pay = (words: string, ...more: string[]): Promise<string> => inBlock(() => run(`wallet ${words} --password-file password`, ...more));

/** Zoë joins by her voucher, pays a request, leaves one open, and prints a standing code. */
async function fillPhone(zoe: ChromiumPhone, voucher: string, bill: string): Promise<{ openOfPhone: string; standingOfPhone: string; paidOrder: unknown }> {
  await inBlock(() => zoe.join(voucher));
  await zoe.seesBalance("20.00");
  const openOfPhone = await zoe.request("4", "Zoë's ticket", "Zoë");
  await zoe.press("Close");
  for (const name of ["Receive", "A standing code"]) await zoe.press(name);
  for (const [label, text] of Object.entries({ Amount: "2", Note: "Cake" })) await zoe.type(label, text);
  await zoe.press("Show the code");
  await zoe.sees(/Scan to pay/);
  const standingOfPhone = await eventually(() => zoe.scan());
  await zoe.open(bill);
  await zoe.type("Password", password);
  await inBlock(() => zoe.press("Pay 2.50 Pawn"));
  await zoe.sees(/^Paid/);
  return { openOfPhone, standingOfPhone, paidOrder: await zoe.page.evaluate(() => history.state as unknown) };
}

async function noteAnswers(): Promise<void> {
  const answers: Record<string, unknown> = {};
  const commands = ["statement", "requests", "balance"].flatMap((name) => [`wallet ${name} --json --data node`, `wallet ${name} --json --wallet mia.bzw`]);
  for (const words of [...commands, "wallet members --json --data node", "rpc --data node getsigninginfo"]) answers[words] = await ask(words);
  const chain = [];
  for (let height = 0, blocks = await ask<number>("rpc getblockcount"); height <= blocks; height += 1) {
    const { hash, tx } = await ask<Record<string, unknown>>("rpc getblock", await run(`rpc getblockhash ${height}`));
    chain.push({ hash, tx });
  }
  note("answers.json", { ...answers, chain, keys });
}

mkdirSync(folder);
await ada.runClub(["club", "node", "--name", "Chess Club", "--unit", "Pawn"]);
const keys: Record<string, string> = { ada: await run("signers key node/signer.key") };
for (const [name, machine] of members) {
  await machine.runClub(["club", name, "--join", ada.invitation]);
  keys[name] = await run("signers key", join(machine.folder, name, "signer.key"));
}
await eventually(async () => assert.match(await run("status"), /other nodes +3/));
await run("signers add --yes", keys.ben, keys.cy, keys.dee);
await isWell();

// The month of docs/club-commands.md.
writeFileSync(join(ada.folder, "members.csv"), "name,amount\nMia,20\nZoë,20\nJörg,15\n");
writeFileSync(join(ada.folder, "expenses.csv"), "name,amount,note\nMia,12.50,Chess clock\nZoë,4.20,Grüße\n");
const [usedByMia, usedByPhone, open] = await linksOf(pay("vouchers members.csv --json"));
rmSync(join(ada.folder, "vouchers.html"));
await run("wallet create mia.bzw --password-file password --server", usedByMia);
await pay("redeem --wallet mia.bzw", usedByMia);
const [paidByPhone] = await request("--wallet mia.bzw --name Mia --amount 2.5 --note", "Pizza & tea");
const [anyAmountOfMia] = await request("--wallet mia.bzw --name Mia --note", "Grüße, 100 %");
const browser = await openBrowser();
const zoe = Object.assign(await ChromiumPhone.inTab(await browser.newContext(phoneSize), "sample"), { unit: "Pawn" });
const { paidOrder, ...ofPhone } = await fillPhone(zoe, usedByPhone, paidByPhone);
await pay("send Mia 10 --comment Top-up --idempotency-key top-up");
const [bar] = await request("--standing --amount 1.50 --note Beer --name", "The bar");
await pay("refund", (JSON.parse(await pay("send --wallet mia.bzw --json", bar)) as { txid: string }).txid);
await pay("send --wallet mia.bzw", bar);
const [duesOfMia, duesOfZoe, duesOfJoerg] = await request("--table members.csv --amount 5 --note Dues --run May --name Treasurer");
await pay("send --wallet mia.bzw", duesOfMia);
await pay("send --table expenses.csv --run May");

// Ben's store is kept from before the last block. Ada is off, so that each of the others seals that block.
const height = await ask<number>("rpc getblockcount");
for (const [, machine] of members) await reaches(machine, height);
await Promise.all([ada.end(), ben.end()]);
keepClub(ben.folder, ["ben"]);
await ben.runClub(["club", "ben"]);
await inBlock(() => run("wallet send --wallet mia.bzw --wait 60 --idempotency-key cake --password-file password", ofPhone.standingOfPhone), ben);
await ada.runClub(["club", "node"]);
await isWell();
await reaches(ada, height + 1);

await zoe.open(ada.invitation);
await zoe.seesBalance("23.70");
const statement = await statementOf(zoe);
note("phone.json", { record: await storedRecord(zoe.page), words: zoe.words, password, balance: "23.70", statement, paidOrder } satisfies SignedPhoneSample);
await browser.close();

// Two changes lack approvals: one in Ada's notes, and one in a file.
await run("signers remove --yes", keys.dee);
await run("signers change next.bzh --signer node/signer.key --signer", keys.ben);
await run("signers approve next.bzh --yes", join(ben.folder, "ben/signer.key"));
note("links.json", {
  invitation: (await ask<{ invitation: string }>("rpc getinvitation")).invitation,
  vouchers: { usedByMia, usedByPhone, open },
  requests: { paidByPhone, anyAmountOfMia, ...ofPhone, bar, duesOfMia, duesOfZoe, duesOfJoerg },
} satisfies RoundsLinks);
await noteAnswers();
await Promise.all([ada, ben, cy, dee].map((each) => each.end()));
keepClub(ada.folder, ["node"]);
for (const [name, machine] of members) {
  cpSync(join(machine.folder, name), join(folder, name), { recursive: true, filter: (path) => path.endsWith(name) || path.includes("signer.key") });
}
