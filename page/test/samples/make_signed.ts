// SPDX-License-Identifier: Apache-2.0
// Lets the program BEZANT write the files of a club with signers to the new folder SAMPLES, and notes what it says about them.
// tests/samples/README.md tells the club's story.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { programPath } from "../browser/program";
import { eventually, openBrowser } from "../browser/visit";
import { freePort } from "../free_port";
import { Founder } from "../wallet/founder";
import { ChromiumPhone, password, phoneSize } from "../wallet/phone";
import { folder, keepClub, note, payee } from "./making";
import { statementOf, storedRecord, type SignedLinks, type SignedPhoneSample } from "./samples";

interface SigningInfo {
  blocks: number;
  epoch: string;
  state: string;
  stop: string;
}

interface RunningNode {
  /** Where it listens for peers. */
  address: string;
  end: () => Promise<unknown>;
}

// Links and light files keep these. No system gives such ports to a test that asks for a free one.
const [adaServer, twinServer] = ["127.0.0.1:17435", "127.0.0.1:17436"];
const founder = new Founder();
const at = (name: string): string => join(founder.folder, name);
const copy = (from: string, to: string): void => cpSync(at(from), at(to), { recursive: true });
const remove = (...names: string[]): void => names.forEach((name) => rmSync(at(name), { recursive: true }));
const run = async (words: string, ...more: string[]): Promise<string> => (await founder.run([...words.split(" "), ...more])).trim();
const unlocked = (words: string, ...more: string[]): Promise<string> => run(`${words} --password-file password`, ...more);
const infoOf = async (data: string): Promise<SigningInfo> => JSON.parse(await run(`rpc --data ${data} --wait 60 getsigninginfo`)) as SigningInfo;
const request = (words: string, text: string): Promise<string> => run(`wallet request ${words} --note`, text);

function reaches(data: string, wanted: Partial<SigningInfo>): Promise<void> {
  return eventually(async () => {
    const info = await infoOf(data);
    assert.deepEqual(info, { ...info, ...wanted });
  });
}

/** Runs a step that pays once, and waits until the node has the block. */
async function inBlock<Value>(step: () => Promise<Value>, data = "node"): Promise<Value> {
  const { blocks } = await infoOf(data);
  const value = await step();
  await reaches(data, { blocks: blocks + 1 });
  return value;
}

const send = (words: string, ...more: string[]): Promise<string> => inBlock(() => unlocked(`wallet send ${words}`, ...more));

/** Starts a node that neither learns nor tells addresses, so that its store names no port. */
async function start(data: string, flags: string): Promise<RunningNode> {
  const address = `127.0.0.1:${await freePort()}`;
  const words = `node --network club.toml --data ${data} --listen ${address} --rpc-listen 127.0.0.1:0 --outbound 0 --no-advertise ${flags}`;
  const node = spawn("setpriv", ["--pdeathsig", "TERM", resolve(programPath()), ...words.split(" ")], { cwd: founder.folder, stdio: "ignore" });
  const ended = once(node, "close");
  await infoOf(data);
  return { address, end: () => (node.kill(), ended) };
}

/** Writes the list of members, and gives the links of the new ones. */
async function issue(...rows: string[]): Promise<string[]> {
  writeFileSync(at("members.csv"), `name,amount\n${rows.join("\n")}\n`);
  const printed = await inBlock(() => unlocked("wallet vouchers members.csv --wallet ada.bzw --data node --json"));
  remove("vouchers.html");
  return (JSON.parse(printed) as { link: string }[]).map(({ link }) => link);
}

async function payTable(file: string, wallet: string, ...rows: string[]): Promise<void> {
  writeFileSync(at(file), `address,amount,note\n${rows.map((row) => `${payee},${row}\n`).join("")}`);
  await send(`--table ${file} ${wallet}`);
}

/** Zoë joins by her voucher, is paid, pays a request, and leaves one open. */
async function fillPhone(zoe: ChromiumPhone, voucher: string, bill: string): Promise<{ openOfPhone: string; paidOrder: unknown }> {
  await inBlock(() => zoe.join(voucher));
  await zoe.seesBalance("20.00");
  await send("--data node", await zoe.request("5", "Cake", "Zoë"));
  await zoe.press("Close");
  const openOfPhone = await zoe.request("4", "Zoë's ticket");
  await zoe.open(bill);
  await zoe.readFee();
  await inBlock(() => zoe.press("Pay 2.50 BZT"));
  await zoe.sees(/^Paid/);
  const paidOrder = await zoe.page.evaluate(() => history.state as unknown);
  await zoe.press("Done");
  await zoe.press("Settings");
  await zoe.press("Pay with one tap");
  await zoe.type("Limit", "8");
  await zoe.type("Password", password);
  await zoe.press("Set the limit");
  await zoe.sees(/up to date/);
  await zoe.open("about:blank");
  return { openOfPhone, paidOrder };
}

async function notePhone(zoe: ChromiumPhone, invitation: string, paidOrder: unknown): Promise<void> {
  await zoe.open(invitation);
  await zoe.press("Accept the new signers");
  const [balance] = await zoe.sees(/✓ up to date\s+([\d.]+) BZT/);
  const statement = await statementOf(zoe);
  note("phone.json", { record: await storedRecord(zoe.page), words: zoe.words, password, balance, statement, paidOrder } satisfies SignedPhoneSample);
}

/** Ben's store stays as it is. With copies of it, his key signs two blocks for Ada's node, and another one for Dee. */
async function signTwice(ada: RunningNode): Promise<void> {
  for (const [from, to] of [["ben", "later"], ["ben", "twin"], ["ben.key", "twin.key"], ["ben.key.votes", "twin.key.votes"]]) copy(from, to);
  const twin = await start("twin", `--sign twin.key --only-node --index --serve-wallets ${twinServer}`);
  await run(`wallet servers --wallet dee.bzw --remove http://${adaServer} --server http://${twinServer}`);
  await inBlock(() => unlocked(`wallet send ${payee} 3 --wallet dee.bzw --wait 60 --idempotency-key book --comment Book`), "twin");
  await run("wallet balance --wallet dee.bzw");

  const ben = await start("later", `--sign ben.key --connect ${ada.address}`);
  await send(`${payee} 3 --data node --idempotency-key rent --comment May`);
  copy("ben.key.votes", "ben-earlier.votes");
  await payTable("refunds.csv", "--data node", "1.5,Glasses", "0.75,Grüße");
  await ben.end();

  // The wallet shows its certificate to Ada's node, so both have the proof.
  await run(`signers show --wallet dee.bzw --server http://${adaServer} --proof conflict.bzc`);
  await reaches("node", { stop: "conflict" });
  await twin.end();
  remove("later", "twin", "twin.key", "twin.key.votes");
}

async function noteAnswers(heightOfBen: number): Promise<void> {
  const answers: Record<string, unknown> = {};
  const ask = async (words: string): Promise<unknown> => (answers[words] = JSON.parse(await run(words)));
  for (const wallet of ["--data node", "--wallet mia.bzw"]) {
    for (const command of ["statement", "requests"]) await ask(`wallet ${command} --json ${wallet}`);
  }
  const { blocks } = (await ask("rpc --data node getsigninginfo")) as SigningInfo;
  await ask("show signed.bzt --json");
  const chain = [];
  for (let height = 0; height <= blocks; height += 1) {
    const block = await run(`rpc --data node getblock ${await run(`rpc --data node getblockhash ${height}`)}`);
    const { hash, tx, signed_by } = JSON.parse(block) as Record<string, unknown>;
    chain.push({ hash, tx, signed_by });
  }
  const keys: Record<string, string> = {};
  for (const name of ["ada", "ben", "cy"]) keys[name] = await run(`signers key ${name}.key`);
  note("answers.json", { ...answers, chain, keys, heightOfBen });
}

mkdirSync(folder);
await run("simulate signed --set workload.payments_per_round=1 --out run");
copy("run/ledger.bzt", "signed.bzt");
remove("run");

// The first epoch: Ada and Ben sign.
await unlocked("network create club.toml --owner ada.bzw=1000 --signer ada.key --signer ben.key");
const ada = await start("node", `--sign ada.key --wallet ada.bzw --index --serve-wallets ${adaServer}`);
const ben = await start("ben", `--sign ben.key --connect ${ada.address}`);
await reaches("node", { state: "up_to_date" });
const [usedByPhone, openOfFirstEpoch, takenBack] = await issue("Zoë,20", "Jörg,15", "Kim,10");
await inBlock(() => unlocked("wallet take-back Kim --wallet ada.bzw"));
for (const name of ["mia", "dee"]) {
  await unlocked(`wallet create ${name}.bzw --server http://${adaServer}`);
  await send("--data node", await request(`--wallet ${name}.bzw --amount 30`, "welcome gift"));
}
const paidByPhone = await request("--wallet mia.bzw --name Mia --amount 2.5", "Pizza & tea");
const browser = await openBrowser();
const zoe = await ChromiumPhone.inTab(await browser.newContext(phoneSize), "sample");
const { openOfPhone, paidOrder } = await fillPhone(zoe, usedByPhone, paidByPhone);

// The second: Ben signs.
await run("signers change first.bzh --signer ben.key --data node");
await run("signers approve first.bzh ada.key --yes");
await inBlock(() => run("signers submit first.bzh --data node"));
remove("first.bzh");
const paidByMia = await request("--data node --name Treasurer --amount 5", "Mia's dues");
await send("--wallet mia.bzw", paidByMia);
await run("wallet balance --wallet dee.bzw");
const { blocks: heightOfBen } = await infoOf("ben");
await ben.end();
await signTwice(ada);

// The third: Ada signs. Ben's node and Dee's wallet do not accept that yet.
await inBlock(() => run("signers force --signer ada.key --data node --yes"));
const invitation = `${usedByPhone.split("&")[0]}&epoch=${(await infoOf("node")).epoch}`;
await run("signers accept --wallet mia.bzw --yes", invitation);
await send(`${payee} 1 --wallet mia.bzw --idempotency-key stamps --comment Stamps`);
await payTable("gifts.csv", "--wallet mia.bzw", "0.5,Flowers", "0.5,Flowers");
const [openOfLastEpoch] = await issue("Zoë,20", "Jörg,15", "Lea,12");
const openOfMia = await request("--wallet mia.bzw --name Mia --amount 1.25", "Grüße, 100 %");
const openOfAda = await request("--data node --name Treasurer --amount 6", "Dues for June");
const standingOfAda = await request("--data node --name Bar --amount 9 --standing", "Crate");
await send("--wallet mia.bzw", standingOfAda);
await notePhone(zoe, invitation, paidOrder);
await browser.close();

// A handover to Ada and Cy lacks Cy's approval.
await run("signers change next.bzh --data node --signer ada.key --signer", await run("signers key cy.key"));
note("links.json", {
  invitation,
  vouchers: { usedByPhone, takenBack, openOfFirstEpoch, openOfLastEpoch },
  requests: { paidByPhone, paidByMia, openOfPhone, openOfMia, openOfAda, standingOfAda },
} satisfies SignedLinks);
await noteAnswers(heightOfBen);
await ada.end();
keepClub(founder.folder, ["node", "ben"]);
