// SPDX-License-Identifier: Apache-2.0
// Lets the program BEZANT write the files of a club with a register, cards and a desk to the new folder SAMPLES, and notes what it
// says about them. tests/samples/README.md tells the club's story.
import assert from "node:assert/strict";
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { eventually, openBrowser } from "../browser/visit";
import { buy, Treasurer } from "../wallet/card_club";
import { Founder } from "../wallet/founder";
import { ChromiumPhone, password, phoneSize } from "../wallet/phone";
import { folder, keepClub, note } from "./making";
import { reportOf, statementOf, storageOf, type CardLinks, type CardSample, type DeskSample } from "./samples";

// In the second cell payers have too little money. In the third, blocks spread too slowly for the theory.
const plan = `scenario = "selfish"
seeds = 2
measures = ["attack.figures.revenue_share", "propagation.p50_ms"]
set.workload.blocks = 20
set.attack.gamma = "none"
[[cell]]
[[cell]]
network.allocation = 10
workload = { amount_min = 100, amount_max = 100, payments_per_1000_seconds = 20 }
[[cell]]
link.latency_max = "60 s"
`;

// Links and files keep these ports. No system gives such ports to a test that asks for a free one.
const [ada, ben] = [0, 1].map((index) => Object.assign(new Founder(), { port: 17460 + index, peerPort: 17470 + index }));
const run = async (words: string, ...more: string[]): Promise<string> => (await ada.run([...words.split(" "), ...more])).trim();
const ask = async <Answer>(words: string, ...more: string[]): Promise<Answer> => JSON.parse(await run(words, ...more)) as Answer;
const browser = await openBrowser();
const newPhone = async (): Promise<ChromiumPhone> => Object.assign(await ChromiumPhone.inTab(await browser.newContext(phoneSize), "sample"), { unit: "Pawn" });
const orderIn = ({ page }: ChromiumPhone): Promise<unknown> => page.evaluate(() => history.state as unknown);
const follows = (): Promise<void> =>
  eventually(async () => assert.equal((await ben.run(["rpc", "getbestblockhash"])).trim(), await run("rpc getbestblockhash")));

mkdirSync(folder);
await ada.runClub(["club", "node", "--name", "Chess Club", "--unit", "Pawn", "--copy", "stick"]);
await ben.runClub(["club", "ben", "--join", ada.invitation]);
const keys = { ada: await run("signers key node/signer.key"), ben: await run("signers key", join(ben.folder, "ben/signer.key")) };
const [desk, nora] = [new Treasurer(await newPhone(), ada.folder), new Treasurer(await newPhone(), ada.folder)];
await eventually(() => desk.at.open(ada.desk));
await desk.at.type("Your seed phrase", /^(\w+ ){11}\w+$/m.exec(ada.printed)?.[0] ?? assert.fail(ada.printed));
await desk.at.choosePassword("Open the desk");

// Members and the bar.
const [ofMia, ofBar, joerg, lostByZoe, zoe, blank] = await desk.printCards(2);
await desk.add("Mia", ofMia, "20");
await desk.add("Jörg", joerg, "30");
await desk.add("Zoe", lostByZoe, "4");
await desk.openBar(ofBar);
const [oldBeer] = await desk.printSigns();
const [mia, bar] = [await newPhone(), await newPhone()];
await Promise.all([mia.open(ofMia.secretLink), bar.open(ofBar.secretLink)]);
await mia.seesBalance("20.00");
await buy(mia, oldBeer, "2.50");
await bar.press("Give it back");
await bar.press("Yes, give");
await bar.sees(/refunded/);
await desk.order(["Bar and prices", "Change"], { "Price of Beer": "3" }, /Beer costs 3\.00/);
const [beer, cola] = await desk.printSigns();
await buy(mia, beer, "3.00");
const paidOrder = await orderIn(mia);
await desk.order(["Zoe", "Replace the card"], { "The card's public code": zoe.code }, /The old card has 4\.00/);

// Ben forces a handover by mistake, and returns. Ada then admits his machine.
await follows();
await ben.run(["signers", "force", "--yes", "--signer", keys.ben]);
await eventually(async () => assert.match(await ben.run(["rpc", "getsigninginfo"]), new RegExp(`"signers": \\[\\s*"${keys.ben}"`)));
await ben.run(["signers", "return", "--yes"]);
await follows();
const { machines } = await ask<{ machines: { id: string; own: boolean }[] }>("rpc getsigninginfo");
await run("signers admit", machines.find(({ own }) => !own)?.id ?? assert.fail());

// Ada's terminal.
const pay = (words: string, ...more: string[]): Promise<string> => run(`wallet ${words} --password-file password`, ...more);
writeFileSync(join(ada.folder, "members.csv"), "name,amount\nLea,15\n");
writeFileSync(join(ada.folder, "expenses.csv"), "name,amount,note\nMia,12.50,Chess clock\nZoë,4.20,Grüße\n");
await pay("name Zoë --was Zoe");
const [{ link: voucher }] = JSON.parse(await pay("vouchers members.csv --json")) as { link: string }[];
rmSync(join(ada.folder, "vouchers.html"));
await pay("send --table expenses.csv --run May");
await pay("top-up Jörg 10 --idempotency-key top-up");

// Dues and cash.
await desk.unlock(ada.desk);
await desk.at.sees(/Jörg\s+40\.00/);
await desk.order(["Dues", "Charge dues"], { "For which period": "Spring", "Amount for each": "5" }, /members owe 5\.00 Pawn each/);
await mia.open(ada.invitation);
await mia.press("Pay these dues");
await mia.press("Pay 5.00 Pawn");
await mia.sees(/✓ 5\.00/);
await desk.order(["Jörg", "Book dues or a charge"], { "Amount in Pawn": "2", "The member pays dues in cash": null }, /Jörg pays 2\.00 of dues/);
await desk.order(["Lea", "Cancel these dues"], {}, /no longer owes/);
await desk.order(["Cash and bank"], { "Out of the cash box": null, "Amount in Pawn": "18,40", "What for": "Crate of beer" }, /18\.40 in cash goes out/);
await desk.ask(["Mia", "Cash out"], { "Cash to pay out": "6" });
await desk.at.sees(/Let Mia scan this/);
await mia.open(await desk.at.scan());
await mia.press("Pay 6.00");
await desk.at.sees(/Mia has paid\. Pay out 6\.00 in cash/);
await ben.run(["wallet", "create", "cy.bzw", "--server", ada.invitation, "--password-file", "password"]);
await pay("name Cy", await ben.address("cy.bzw"));
await pay("name Cy --left");

// Nora takes over.
await nora.at.open(ada.desk);
await nora.at.press("I am to be the new treasurer");
await nora.at.choosePassword("Create the wallet");
await nora.at.writeWords();
await nora.at.sees(/You are not the treasurer yet/);
await desk.unlock(await nora.at.scan());
await desk.at.sees(/successor's code/);
await desk.at.press("Continue");
await desk.at.type("Password", password);
await desk.order([], {}, /You cannot take this back/);
await nora.at.sees(/Mia\s+18\.50/);
await nora.order(["Cash and bank"], { "Into the cash box": null, "Amount in Pawn": "15", "What for": "Lea's voucher" }, /15\.00 in cash goes into/);
await nora.ask(["Zoë", "Top up"], { "Cash that you get": "7" });
await nora.at.sees(/Zoë gets 7\.00/);
const orderOfNora = await orderIn(nora.at);
await nora.agree(/Zoë gets 7\.00/);
await nora.at.press("Close");

const report = await reportOf(nora.at);
note("desk.json", { storage: await storageOf(nora.at.page), paidOrder: orderOfNora, password, report } satisfies DeskSample);
await mia.open(ada.invitation);
await mia.seesBalance("18.50");
const statement = await statementOf(mia);
note("phone.json", { storage: await storageOf(mia.page), paidOrder, statement } satisfies CardSample);
await browser.close();
const cards = { mia: ofMia, bar: ofBar, joerg, lostByZoe, zoe, blank };
note("links.json", { invitation: ada.invitation, desk: ada.desk, cards, signs: { oldBeer, beer, cola }, voucher } satisfies CardLinks);

await ada.run(["wallet", "restore", "nora.bzw", "--server", ada.invitation, "--password-file", "password"], `${nora.at.words}\n`);
writeFileSync(join(ada.folder, "small.sweep.toml"), plan);
const answers: Record<string, unknown> = {};
for (const words of ["members", "report", "bar"].map((name) => `wallet ${name} --json --wallet nora.bzw`)) answers[words] = await ask(words, "--password-file", "password");
const books = ["--wallet nora.bzw", "--data node"].flatMap((whose) => ["balance", "statement"].map((name) => `wallet ${name} --json ${whose}`));
for (const words of [...books, "rpc --data node getsigninginfo", "sweep small.sweep.toml --json"]) answers[words] = await ask(words);
const chain = [];
for (let height = 0, blocks = await ask<number>("rpc getblockcount"); height <= blocks; height += 1) {
  const { hash, tx } = await ask<Record<string, unknown>>("rpc getblock", await run(`rpc getblockhash ${height}`));
  chain.push({ hash, tx });
}
note("answers.json", { ...answers, chain, keys });

await follows();
await Promise.all([ada.end(), ben.end()]);
for (const name of readdirSync(ben.folder).filter((each) => each.startsWith("cy.bzw"))) rmSync(join(ben.folder, name));
keepClub(ben.folder, ["ben"]);
keepClub(ada.folder, ["node"]);
const tables = readdirSync(join(folder, "small.sweep")).filter((name) => name.endsWith(".csv"));
for (const name of ["code.png", ...tables.map((each) => `small.sweep/${each}`)]) rmSync(join(folder, name));
const settings = join(folder, "node/bezant.toml");
writeFileSync(settings, readFileSync(settings, "utf8").replace(ada.folder, "/media"));
