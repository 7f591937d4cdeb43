// SPDX-License-Identifier: Apache-2.0
// Makes two pictures of the documents: the classroom at the moment when two blocks compete, and the race of the lessons.
import { blockNames } from "../../src/branches";
import { Witness } from "../truth/witness";
import { savePicture } from "./png";
import { Program } from "./program";
import { openBrowser, Visitor } from "./visit";

const size = { width: 1280, height: 720 };

const program = await Program.start("--seed", "1");
const browser = await openBrowser();
try {
  const visitor = new Visitor(await browser.newPage({ viewport: size, colorScheme: "light" }), program);
  const run = await program.simulate({ scenario: "classroom", settings: ["seed=1"], actions: [] });
  const witness = new Witness(run, blockNames(run));
  const fork = run.events.find((event) => {
    witness.see(event);
    const branches = witness.branches();
    return branches.length === 2 && witness.withTip((tip) => branches.includes(tip)).length === witness.everybody.length;
  });
  if (!fork) throw new Error("no two blocks compete in this run: choose another seed");
  await visitor.open(`#scenario=classroom&set=seed=1&at=${fork.at}`);
  await visitor.page.getByRole("heading", { name: "Two blocks compete" }).waitFor();
  await savePicture(visitor.page, "../docs/network.png");
  await visitor.page.emulateMedia({ reducedMotion: "reduce" });
  await visitor.page.evaluate(() => localStorage.setItem("bezant-lessons", "attack=30+3+4+7"));
  await visitor.page.goto(`${program.address}#step=attack`);
  await visitor.page.getByRole("heading", { name: "The bicycle is yours" }).waitFor();
  await savePicture(visitor.page, "../docs/lessons.png");
} finally {
  await browser.close();
  await program.end();
}
