// SPDX-License-Identifier: Apache-2.0
// Ten students on another host and their teacher play all six tasks, with all that goes wrong in a real room.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { command } from "../browser/program";
import { eventually, openBrowser } from "../browser/visit";
import { browserOnOtherHost } from "./other_host";
import { look, Student } from "./student";
import { sleep, Teacher } from "./teacher";

const names = ["Mina", "Jonas", "Aiko", "Sam", "Zoë", "<b>Omar</b>", "Лиза", "Priya", "Tom", "Fatima"];

void test("a lesson", async (lesson) => {
  const { browser, host } = await browserOnOtherHost();
  lesson.after(() => browser.close());
  if (host === "127.0.0.1") lesson.diagnostic("without root there is no other network namespace: the phones are on this host");
  const teacher = await new Teacher().start(host);
  lesson.after(() => teacher.end());
  const laptop = await openBrowser();
  lesson.after(() => laptop.close());
  const problems: string[] = [];
  const wall = await laptop.newPage({ viewport: { width: 1280, height: 720 } });
  wall.on("pageerror", (error) => problems.push(`wall: ${error.message}`));
  await wall.goto(teacher.wall);
  const press = (name: string): Promise<void> => wall.getByRole("button", { name, exact: true }).click();
  const shows = (name: string | RegExp): Promise<void> => wall.getByRole("heading", { name }).first().waitFor();
  const type = async (label: string, text: string): Promise<void> => {
    await wall.getByLabel(label, { exact: true }).fill(text);
    await wall.keyboard.press("Enter");
  };

  let students: Student[] = [];
  const enter = async (name: string): Promise<Student> => {
    const student = await Student.open(browser, `${teacher.address}#${teacher.code}`, name, problems);
    if (name === names[0]) await look(student.page, "join");
    await student.page.keyboard.press("Enter");
    await student.page.getByRole("heading", { name, exact: true }).waitFor();
    students.push(student);
    return student;
  };
  /** A new task opens its screen on each phone, so the students wait for it. */
  const beginTask = async (task: number): Promise<void> => {
    await press("Next task");
    await Promise.all([shows(`Task ${task} of`), ...students.map((student) => student.sees(`Task ${task} of`))]);
  };
  const setMining = async (miners: Student[], button: string): Promise<void> => {
    for (const miner of miners) await miner.show("Mine");
    await Promise.all(miners.map((miner) => miner.press(button)));
  };
  const reaches = (student: Student, height: number): Promise<void> => eventually(async () => assert.ok((await student.tip()).height >= height));
  const arePresent = (count: number): Promise<void> =>
    eventually(async () => assert.equal((await teacher.ask()).present.filter(Boolean).length, count));
  const agree = (tips = 1): Promise<void> =>
    eventually(async () => assert.equal(new Set(await Promise.all(students.map(async (each) => (await each.tip()).hash))).size, tips));
  /** One student mines until its chain is longer than all others, and all follow it. */
  const settle = async (miner: Student): Promise<void> => {
    const tips = await Promise.all(students.map((student) => student.tip()));
    await setMining([miner], "Mine steadily");
    await reaches(miner, Math.max(...tips.map(({ height }) => height)) + 2);
    await miner.press("Stop mining");
    await agree();
  };

  for (const name of names) await enter(name);
  const [mina, jonas, aiko, sam, zoe, omar, liza, priya, tom, fatima] = students;
  assert.equal(await mina.page.evaluate(() => isSecureContext), host === "127.0.0.1");
  await look(mina.page, "lobby");
  await look(wall, "wall-lobby");
  await press("Start the class");

  // 1: the bank.
  await mina.pay(jonas, "4");
  await jonas.sees("14.00 BZT");
  await press("Undo the newest");
  await jonas.sees("10.00 BZT");
  await wall.getByRole("button", { name: "Jonas 10" }).click();
  await wall.getByLabel("Balance of Jonas").waitFor();
  await wall.getByLabel("Customer").selectOption("Mina");
  await type("Balance of Mina", "0");
  await wall.getByLabel("frozen: Mina").click();
  await mina.sees("The bank has frozen your account.");
  await mina.sees(/^0.00 BZT/);
  await look(mina.page, "bank");
  await look(wall, "wall-bank");

  // 2: a payment spreads, and waits.
  await beginTask(2);
  await mina.sees("Your own ledger says");
  await mina.pay(omar, "2,5");
  await mina.sees("in no block yet; 10 of 10 have it");
  await omar.sees("2.50 more wait for a block");
  await look(mina.page, "wallet");
  await shows("Mina pays <b>Omar</b> 2.50 BZT");
  await wall.getByText("10 of 10 have heard of it").waitFor();
  assert.ok((await wall.locator(".linked-crowd line").count()) >= names.length - 1);
  await look(wall, "wall-spread");

  // 3: mining. Tom's phone is frozen from here on, for at least a minute.
  const debugging = await tom.page.context().newCDPSession(tom.page);
  await debugging.send("Debugger.enable");
  await debugging.send("Debugger.pause");
  const thaw = sleep(60_000);
  students = students.filter((student) => student !== tom);
  await beginTask(3);
  await shows("Who finds the first block?");
  await press("Students");
  await type("Seconds between blocks", "2");
  await look(wall, "wall-students");
  await press("Task");
  await aiko.show("Mine");
  await aiko.press("Try one nonce");
  await setMining([aiko, sam, zoe], "Mine steadily");
  await omar.show("Wallet");
  await omar.sees("confirmation");
  await look(aiko.page, "mine");
  await shows(/found block \d+/);
  await look(wall, "wall-mining");
  await setMining([aiko, sam, zoe], "Stop mining");
  await omar.page.reload();
  assert.equal(await omar.balance(), 1250);
  const late = await enter("Late");
  await Promise.all([liza.show("Wallet"), late.show("Wallet")]);
  await liza.pay(late, "1");
  await late.sees("1.00 from Лиза");
  await settle(late);
  assert.equal((await late.balance()) % 1000, 101);

  // 4: cheats. Sam's neighbours are Aiko, Zoë and Fatima.
  await arePresent(10);
  await beginTask(4);
  const cheats: [string, string, (() => Promise<void>)?][] = [
    ["Spend somebody's coin", "must have signed", () => sam.choose("coin of", priya)],
    ["Change an old payment", "must prove its work"],
    ["Give yourself 1,000 BZT", "only the subsidy"],
  ];
  for (const [title, rule, choose] of cheats) {
    await sam.sees("· 3 neighbours");
    await sam.cheat(title, choose);
    await sam.sees(new RegExp(`Refused by .+ and .*${rule}`, "i"));
  }
  await look(sam.page, "cheat");
  await shows("1 student tried 3 cheats: 3 stopped");
  await wall.getByText("1 stopped: A miner may take only the subsidy").waitFor();
  await look(wall, "wall-cheats");
  await fatima.show("Chain");
  await fatima.sees("It came from Sam");
  await look(fatima.page, "chain");
  await jonas.cheat("Spend a coin twice", async () => {
    await jonas.choose("first to", priya);
    await jonas.choose("second to", fatima);
  });
  await shows("2 students tried 4 cheats: 3 stopped");
  await Promise.all([priya, fatima].map((seller) => seller.show("Wallet").then(() => seller.sees("1.00 from Jonas"))));
  await wall.getByText("1 undecided").waitFor();
  await look(wall, "wall-camps");
  await aiko.show("Chain");
  await aiko.sees("It holds 1 payment");
  await settle(aiko);
  await shows("2 students tried 4 cheats: 4 stopped");
  const unpaid = (await priya.balance()) === 1000 ? priya : fatima;
  await wall.locator(".camps .lost").getByText(`Jonas pays ${unpaid.name}`).waitFor();
  await look(wall, "wall-decided");
  await jonas.sees("The other can never be in this chain");
  assert.equal((await priya.balance()) + (await fatima.balance()), 2100);

  // The program is killed.
  await teacher.end("SIGKILL");
  await mina.sees("No connection");
  await wall.getByText("The teacher's program does not answer").waitFor();
  await look(mina.page, "gone");
  await teacher.start();
  await mina.sees("Nobody is in charge");

  // 5: a cut. Each side mines, and the shorter one is replaced.
  await beginTask(5);
  await arePresent(10);
  await press("Cut in two");
  await shows("The network is cut in two");
  await Promise.all([mina.sees("You are on the blue side"), zoe.sees("You are on the orange side")]);
  await wall.locator(".crowd .second").getByText("Zoë").waitFor();
  await look(zoe.page, "side");
  const { height } = await mina.tip();
  await setMining([mina, zoe], "Mine steadily");
  await Promise.all([reaches(mina, height + 1), reaches(zoe, height + 1)]);
  await mina.press("Stop mining");
  await reaches(zoe, (await mina.tip()).height + 1);
  await zoe.press("Stop mining");
  assert.notEqual((await mina.tip()).hash, (await zoe.tip()).hash);
  await agree(2);
  await shows("Two networks, two ledgers");
  await look(wall, "wall-cut");
  await press("Heal all links");
  await agree();
  await shows(/the longer ledger undid/);
  await wall.getByText("Mina lost the reward.").waitFor();
  await look(wall, "wall-healed");
  await mina.show("Chain");
  await mina.sees(/you · lost the race/);
  await look(mina.page, "reorganised");

  // 6: Liza pays Omar, and takes it back with a team that has most of the hash rate.
  await beginTask(6);
  await shows("Who takes a payment back?");
  await press("Students");
  await type("Weight of Priya", "18");
  await press("Task");
  await liza.show("Wallet");
  await liza.pay(omar, "5");
  await aiko.show("Chain");
  await aiko.sees("It holds 1 payment");
  await settle(aiko);
  assert.equal(await omar.balance(), 1750);
  await liza.show("Cheat");
  await liza.press("Take my last payment back");
  await priya.show("Cheat");
  await priya.press("Join the team");
  await setMining([aiko], "Mine steadily");
  await wall.getByText("95 % of mining").waitFor();
  await wall.getByText("At stake: Лиза pays <b>Omar</b> 5.00 BZT").waitFor();
  await look(liza.page, "team");
  await look(wall, "wall-team");
  await eventually(async () => {
    const [ours, theirs] = await liza.page.locator("p:has-text('Your team is at') b").allInnerTexts();
    assert.ok(Number(ours) > Number(theirs) + 2);
  });
  await aiko.press("Stop mining");
  await liza.press("Publish our chain");
  await liza.sees("Your payment is gone");
  await shows("The team of Лиза took the payment back");
  await look(wall, "wall-taken-back");
  await omar.show("Cheat");
  await omar.sees(/5.00 from Лиза.*not in your chain/);
  await setMining([liza, priya], "Stop mining");

  await thaw;
  await debugging.send("Debugger.disable");
  students.push(tom);
  await arePresent(11);
  await settle(aiko);
  assert.equal(await omar.balance(), 1250);
  await omar.sees("not in your chain");
  await look(omar.page, "taken-back");
  const end = await tom.tip();
  const balances = await Promise.all(students.map((student) => student.balance()));
  assert.equal(balances.reduce((sum, balance) => sum + balance), 1000 * (names.length + end.height));

  // Afterwards.
  const save = async (button: string): Promise<string> => (await Promise.all([wall.waitForEvent("download"), press(button)]))[0].path();
  await press("End the lesson");
  await shows("11 participants kept a ledger without a bank");
  for (const row of [`${end.height} blocks by`, "4 cheats tried", "1 payment taken back"]) await wall.getByRole("listitem").filter({ hasText: row }).waitFor();
  await look(wall, "wall-end");
  assert.match(command("verify", await save("Save ledger")), new RegExp(`${end.hash}`));
  assert.match(readFileSync(await save("Save report"), "utf8"), /&lt;b&gt;Omar&lt;\/b&gt;/);
  const [head, ...rows] = readFileSync(await save("Save CSV"), "utf8").trimEnd().split("\n").map((line) => line.split(","));
  const total = (column: string): number => rows.reduce((sum, row) => sum + Number(row[head.indexOf(column)]), 0);
  assert.deepEqual([head[0], total("blocks"), Math.round(100 * total("balance_bzt"))], ["\ufeffstudent", end.height, 1000 * (names.length + end.height)]);
  assert.deepEqual(["twice", "forge", "inflate", "tamper"].map((cheat) => total(`cheat_${cheat}`)), [1, 1, 1, 1]);
  assert.ok(rows.some(([name]) => name === "Лиза") && total("stale_blocks") > 0);
  await press("Back");
  await shows("The team of Лиза took the payment back");
  await press("Network");
  await shows(new RegExp(`^All agree on block ${end.height}`));
  await look(wall, "wall-network");
  await press("To the start");
  await shows(/participants, one ledger/);
  await press("To now");
  await press("Chain");
  await wall.getByText("not drawn: 2 invalid blocks").waitFor();
  await look(wall, "wall-chain");
  assert.deepEqual(problems, []);
});
