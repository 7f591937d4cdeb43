// SPDX-License-Identifier: Apache-2.0
// Students take the path of lessons. With PICTURES=FOLDER they leave a screenshot of each screen.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import type { Locator, Page } from "playwright-core";
import { others } from "../../src/lessons/world";
import { violationsIn } from "../axe";
import { look } from "../lessons/screen";
import { mineAgain, script, sequels, stepNames, takePath } from "../lessons/script";
import type { Hands } from "../lessons/student";
import { rooms } from "./rooms";
import { button, mouse, still, studentAt } from "./student_at";
import { eventually, isSite, visits } from "./visit";

const visit = visits();

function keyboard(page: Page): Hands {
  const reach = async (target: Locator): Promise<void> => {
    for (let tabs = 0; !(await target.evaluate((element) => element === document.activeElement)); tabs += 1) {
      assert.ok(tabs < 40, "Tab leads to the control");
      await page.keyboard.press("Tab");
    }
  };
  return {
    look: () => page.evaluate(look),
    async press(name) {
      await reach(button(page, name));
      await page.keyboard.press("Enter");
    },
    async set(label, value) {
      const field = page.getByLabel(label, { exact: true });
      await reach(field);
      const isTyped = ["Amount", "Text"].includes(label);
      await page.keyboard.press(isTyped ? "Control+a" : "Home");
      if (isTyped) await page.keyboard.type(value);
      while ((await field.inputValue()) !== value) await page.keyboard.press("ArrowRight");
    },
  };
}

/** Also asks axe about each screen. A site has the same screens. */
function inspected(page: Page, hands: Hands, room: string): Hands {
  const inspect = async (name: string): Promise<void> => {
    if (process.env.PICTURES) await page.screenshot({ path: `${process.env.PICTURES}/${room}-${name}.png` });
    assert.deepEqual(await violationsIn(page), [], name);
  };
  return isSite ? hands : { ...hands, inspect };
}

const opening = isSite ? "" : "#step=start";

visit(
  "on a projector, a student who knows takes the path by keyboard",
  async (visitor) => takePath(await studentAt(visitor, opening, inspected(visitor.page, keyboard(visitor.page), "projector"))),
  { ...rooms.projector, ...still },
);

visit(
  "on a phone in dark colours, a student guesses wrong and is told what happened",
  async (visitor) => takePath(await studentAt(visitor, opening, inspected(visitor.page, mouse(visitor.page), "phone"), 2, false)),
  { ...rooms.phone, ...still, colorScheme: "dark" },
);

visit(
  "on a phone of 320 pixels, all text is legible and whole",
  async (visitor) => takePath(await studentAt(visitor, opening, inspected(visitor.page, mouse(visitor.page), "narrow"))),
  { viewport: { width: 320, height: 568 }, ...still },
);

for (const [room, options] of Object.entries({ ...rooms, "phone on its side": { viewport: { width: 664, height: 340 } } })) {
  visit(
    `on a ${room}, an idle student reads the hints and skips everything`,
    async (visitor) => takePath(await studentAt(visitor, opening), () => true),
    options,
  );
}

for (let seed = 3; seed < 3 + Number(process.env.BEZANT_SEEDS ?? 100) / 50; seed += 1) {
  visit(
    `the path is true for a student who chooses and skips by seed ${seed}`,
    async (visitor) => {
      const student = await studentAt(visitor, opening, mouse(visitor.page), seed, seed % 2 === 0);
      await takePath(student, () => student.pick([true, false, false, false]));
    },
    still,
  );
}

visit(
  "a clicker makes the moves of each step, and then shows the next",
  async (visitor) => {
    const student = await studentAt(visitor, opening, { ...mouse(visitor.page), press: () => visitor.page.keyboard.press("PageDown") });
    await student.see();
    for (const name of stepNames) {
      await visitor.page.keyboard.press("PageDown");
      let seen = await student.see(({ step, isDone }) => step === name && !isDone);
      while (!seen.isDone) seen = await student.press("the clicker");
      assert.equal(seen.step, name);
      assert.doesNotMatch(seen.title, /^(Right|Actually)/);
    }
    assert.deepEqual(student.faults, []);
  },
  rooms.projector,
);

visit(
  "the student's block does not drop the payment that she made win, for any pair of sellers",
  async (visitor) => {
    const { page } = visitor;
    const student = await studentAt(visitor, "#step=vote", { ...mouse(page), press: (key) => page.keyboard.press(key) });
    for (const sellers of others.flatMap((first) => others.filter((who) => who !== first).map((second) => `${first},${second}`))) {
      // The vote of the pair before stays, as it does for a student who goes back.
      await page.evaluate((twice) => {
        localStorage.setItem("bezant-lessons", `${localStorage.getItem("bezant-lessons")}&twice=${twice}`);
        dispatchEvent(new Event("storage"));
        location.hash = "#step=vote";
      }, sellers);
      let vote = await student.see(({ step }) => step === "vote");
      while (!vote.isDone) vote = await student.press("PageDown");
      (sequels.nonce ?? assert.fail())(vote, await student.press("PageDown"));
    }
  },
  still,
);

visit(
  "a fork does not destroy the honest payment of the losing side, wherever the cut is",
  async (visitor) => {
    for (const answers of ["0", "1", "2"].flatMap((cut) => [`cut=${cut}&sides=547`, `cut=${cut}&sides=67779`])) {
      const student = await studentAt(visitor, "#step=heal");
      await visitor.page.evaluate((saved) => localStorage.setItem("bezant-lessons", saved), answers);
      await visitor.page.reload();
      await script.heal(student, await student.see());
      assert.deepEqual(student.faults, []);
    }
  },
  still,
);

visit(
  "the ending does not omit why anybody mines, takes the focus, and fits a projector in each language",
  async (visitor) => {
    const { page } = visitor;
    const student = await studentAt(visitor, "#step=signers", keyboard(page));
    await student.see();
    const { title, text, summary } = await student.press("Skip");
    assert.equal(await page.evaluate(() => document.activeElement?.textContent), title);
    assert.match(text, /Only mining lets strangers/);
    assert.match(summary.map(([question]) => question).join(), /alter the past.*pay twice.*freeze money.*may join/);
    assert.deepEqual(summary.at(-1)?.map((cell) => cell.includes("strangers")), [false, false, true, false]);
    await page.evaluate(() => localStorage.setItem("bezant-lessons", "bank=200&guest=3&freeze=0&nonce=1000+12&attack=70+1+1+20+published&signers=01"));
    for (const language of ["en", "de", "es", "zh"]) {
      await page.goto("about:blank");
      await page.goto(`${visitor.address}#step=end&lang=${language}`);
      await student.see();
      assert.deepEqual([await page.locator("mark").count(), await page.evaluate(() => document.documentElement.scrollHeight - innerHeight)], [6, 0], language);
    }
  },
  { ...rooms.projector, ...still },
);

visit(
  "a vote that version 0.3.0 has saved stays won",
  async (visitor) => {
    const student = await studentAt(visitor, "#step=vote");
    await visitor.page.evaluate(() => localStorage.setItem("bezant-lessons", "vote=9"));
    await visitor.page.reload();
    assert.ok((await student.see(({ step }) => step === "vote")).isDone);
  },
  still,
);

visit(
  "the down arrow scrolls an ending that does not fit, and does not leave it",
  async (visitor) => {
    const { page } = visitor;
    await page.setViewportSize({ width: 390, height: 400 });
    await studentAt(visitor, "#step=end");
    await page.getByText("Only mining lets strangers").waitFor();
    await page.keyboard.press("ArrowDown");
    await page.waitForFunction(() => scrollY > 0);
    assert.match(page.url(), /step=end/);
  },
  still,
);

visit(
  "a clicker's arrow keys are not ignored, and a field, a slider and the menu keep theirs",
  async (visitor) => {
    const { page } = visitor;
    const student = await studentAt(visitor, opening, { ...mouse(page), press: (key) => page.keyboard.press(key) });
    await student.see();
    const seen = [];
    for (const key of ["ArrowRight", "ArrowDown", "ArrowRight", "ArrowLeft", "ArrowUp"]) seen.push(await student.press(key));
    assert.deepEqual(seen.map(({ step, isDone }) => [step, isDone]), [["bank", false], ["bank", true], ["guest", false], ["bank", true], ["", false]]);
    for (const [name, label, key, value, after] of [["bank", "Amount", "ArrowLeft", "200", "bank"], ["wait", "Confirmations", "ArrowRight", "2", "wait"], ["hash", "Part of the lessons", "ArrowDown", "sign", "sign"]]) {
      await studentAt(visitor, `#step=${name}`);
      await student.see(({ step }) => step === name);
      await page.getByLabel(label, { exact: true }).press(key);
      assert.deepEqual([(await student.see()).step, await page.getByLabel(label, { exact: true }).inputValue()], [after, value]);
    }
  },
  still,
);

/** The texts whose middle has one brightness in this screenshot, and the buttons of the picture that have no ring. It runs in the page. */
async function invisibleIn(png: string): Promise<string[]> {
  const image = Object.assign(new Image(), { src: `data:image/png;base64,${png}` });
  await image.decode();
  const canvas = new OffscreenCanvas(image.width, image.height).getContext("2d", { willReadFrequently: true });
  canvas?.drawImage(image, 0, 0);
  const isFlat = (text: Node): boolean => {
    const range = new Range();
    range.selectNode(text);
    return Array.from(range.getClientRects()).some(({ x, y, width, height }) => {
      const greens = width > 4 && canvas?.getImageData(x + 1, y + height / 4, width - 2, height / 2).data.filter((_, index) => index % 4 === 1);
      return greens && Math.max(...greens) - Math.min(...greens) < 64;
    });
  };
  const texts = Array.from(document.querySelectorAll("main *")).flatMap(({ childNodes }) => Array.from(childNodes).filter((node) => node instanceof Text && /\w/.test(node.data)));
  const ringless = Array.from(document.querySelectorAll(".people button")).filter((one) => getComputedStyle(one).boxShadow === "none");
  return [...texts.filter(isFlat), ...ringless].map(({ textContent }) => textContent ?? "");
}

for (const colorScheme of ["light", "dark"] as const) {
  visit(
    `in ${colorScheme} high contrast, no text has the colour of its background, and no choice loses its ring`,
    async (visitor) => {
      const { page } = visitor;
      const inspect = async (name: string): Promise<void> => {
        const picture = await page.screenshot({ path: process.env.PICTURES && `${process.env.PICTURES}/contrast-${colorScheme}-${name}.png` });
        assert.deepEqual(await page.evaluate(invisibleIn, picture.toString("base64")), [], name);
      };
      const student = await studentAt(visitor, opening, { ...mouse(page), press: (key) => page.keyboard.press(key), inspect });
      let seen = await student.see();
      while (seen.title !== "What you did") seen = await student.press("PageDown");
    },
    { ...still, colorScheme, forcedColors: "active" },
  );
}

visit("the opening is still, and a payment spreads before the reply comes", async (visitor) => {
  const { page } = visitor;
  const student = await studentAt(visitor, opening);
  assert.match((await student.see()).text, /blockchain/);
  assert.equal(await page.evaluate(() => document.getAnimations().length), 0);
  await studentAt(visitor, "#step=pay");
  await student.see(({ step }) => step === "pay");
  await page.evaluate(() => {
    const counts = new Set<string>();
    new MutationObserver(() => {
      counts.add(`${document.querySelectorAll(".marked").length}${document.querySelector(".reply") ? " reply" : ""}`);
      document.body.dataset.counts = Array.from(counts).join();
    }).observe(document.querySelector("main") ?? document, { subtree: true, attributes: true, childList: true });
  });
  await student.press("Grace");
  assert.match((await page.locator("body").getAttribute("data-counts")) ?? "", /^(\d+,)+10 reply$/);
});

visit(
  "progress outlasts a reload, a new answer removes no other, and nonsense in the storage does no harm",
  async (visitor) => {
    const { page } = visitor;
    const student = await studentAt(visitor, "#step=twice");
    await student.see();
    for (const name of ["Grace", "Bob", "Next", "Invent three voters"]) await student.press(name);
    await page.goto("about:blank");
    await studentAt(visitor, opening);
    await student.see();
    assert.equal((await student.press("Go on")).step, "vote");
    assert.match((await student.press("Back")).picture, /to Bob/);
    for (const name of ["Again", "Grace", "Erin"]) await student.press(name);
    const { picture } = await student.press("Next");
    const votes = Array.from(picture.matchAll(/[AB]: (\d+)/g), ([, count]) => Number(count));
    assert.deepEqual([picture.includes("You → Erin"), votes[0] + votes[1]], [true, 13]);
    await page.goBack();
    await student.see(({ step }) => step === "twice");

    for (const nonsense of ["99999999999", "<i>-1 NaN"]) {
      await page.evaluate((text) => localStorage.setItem("bezant-lessons", text), stepNames.map((name) => `${name}=${nonsense}`).join("&"));
      await page.reload();
      for (const name of stepNames) {
        await page.evaluate((step) => (location.hash = `#step=${step}`), name);
        assert.doesNotMatch((await student.see(({ step }) => step === name)).text, /NaN|undefined|bug/);
      }
    }
  },
  still,
);

visit(
  "the laboratory is one click away with the student's run, and a link without a known step shows the opening",
  async (visitor) => {
    const { page } = visitor;
    const student = await studentAt(visitor, "#step=twice&scenario=classroom&set=seed=1&at=3");
    await student.see(({ step }) => step === "twice");
    await student.press("Heidi");
    await page.getByRole("link", { name: "Laboratory" }).click();
    await page.getByRole("slider").waitFor();
    const run = await visitor.goToEnd();
    assert.ok(run.payments.find(({ outputs }) => outputs[0].owner === 7));
    await page.goBack();
    assert.match((await student.see(({ step }) => step === "twice")).picture, /Heidi/);
    await page.goForward();
    await visitor.press("Lessons");
    await student.see(({ step }) => step === "twice");
    for (const link of ["#view=lessons", "#lesson=3.2", "#step=buy", "#step=nowhere"]) {
      await page.goto("about:blank");
      await studentAt(visitor, link);
      await eventually(async () => assert.equal((await student.see()).title, "Money without a bank"));
    }
  },
  still,
);

visit(
  "one press too many skips no reply and no step, and a clicker finishes a step that is half done",
  async (visitor) => {
    const { page } = visitor;
    const student = await studentAt(visitor, "#step=nonce", keyboard(page));
    let seen = await student.see();
    while (!seen.isDone) seen = await student.press("Try a nonce");
    await page.keyboard.press("Enter");
    assert.equal((await student.see()).title, "You found a block!");
    await button(page, "Next").click();
    await student.see(({ step }) => step === "settle");
    await page.mouse.down({ clickCount: 2 });
    await page.mouse.up({ clickCount: 2 });
    assert.ok(page.url().endsWith("#step=settle"));

    await studentAt(visitor, "#step=sides");
    await student.see(({ step }) => step === "sides");
    await student.press("Frank");
    await page.keyboard.press("PageDown");
    await student.see(({ title }) => title === "Two histories");
  },
  still,
);

visit(
  "two tabs keep each other's answers, each attack has new luck, and a failure of the laboratory holds up no step",
  async (visitor) => {
    const { page } = visitor;
    const student = await studentAt(visitor, "#scenario=nowhere");
    await page.getByRole("alert").waitFor();
    visitor.forget("status of 4");
    await studentAt(visitor, "#step=attack");
    await student.see();
    const other = await page.context().newPage();
    await other.goto(`${visitor.address}#step=pay`);
    await button(other, "Bob").click();
    await eventually(async () => assert.match(await page.evaluate(() => localStorage.getItem("bezant-lessons") ?? ""), /pay=1/));
    await other.close();
    const first = (await student.press("Pay Grace")).laboratory;
    for (const name of ["Give up", "Again", "Back", "Skip"]) await student.press(name);
    assert.notEqual((await student.press("Pay Grace")).laboratory, first);
    await studentAt(visitor, "#step=pay");
    await student.see(({ title }) => title === "Sent to Bob");
    await page.getByLabel("Part of the lessons").selectOption("rewrite");
    await student.see(({ step }) => step === "rewrite");
    assert.ok((await student.press("Skip")).options.includes("Give up"), "looking back at a part erases nothing");
    const saved = await page.evaluate(() => localStorage.getItem("bezant-lessons"));
    page.once("dialog", (question) => void question.dismiss());
    await page.getByLabel("Part of the lessons").selectOption("Start again");
    assert.equal(await page.evaluate(() => localStorage.getItem("bezant-lessons")), saved);
    page.once("dialog", (question) => void question.accept());
    await page.getByLabel("Part of the lessons").selectOption("Start again");
    await student.see(({ step }) => step === "bank");
    assert.equal(await page.evaluate(() => localStorage.getItem("bezant-lessons")), "step=bank");
  },
  still,
);

visit(
  "the others' chain runs away at each difficulty, and the report can be saved and printed",
  async (visitor) => {
    const { page } = visitor;
    const student = await studentAt(visitor, "#step=rewrite");
    await student.see();
    for (const zeros of [1, 2, 3]) {
      if (zeros > 1) await student.press("Again");
      await mineAgain(student, zeros);
    }
    assert.deepEqual(student.faults, []);
    await studentAt(visitor, "#step=report");
    await page.getByLabel("Name").fill("<b>Zoë");
    assert.match(readFileSync((await visitor.save("Save")).path, "utf8"), /<b>Zoë\n.*Skipped: Mine.*Rewrote three blocks.*forge/s);
    await page.emulateMedia({ media: "print" });
    assert.deepEqual([await page.getByRole("button").count(), await page.getByLabel("Name").isVisible(), (await student.see()).hidden], [0, true, []]);
  },
  still,
);

visit("a clicker ends a scene that plays, and a held button mines on", async (visitor) => {
  const { page } = visitor;
  const student = await studentAt(visitor, "#step=rewrite");
  await student.see();
  await student.press("Alter block 1");
  // The scene's time stands still, so only the clicker can end it.
  await page.evaluate(() => void (performance.now = () => 0));
  await page.keyboard.press("PageDown");
  await page.locator(".task[aria-busy=true]").waitFor();
  await page.keyboard.press("PageDown");
  await student.see(({ options }) => options.includes("Mine block 2"));
  await student.press("Skip");
  await student.press("Pay Grace");
  await button(page, "Hold to mine").focus();
  await page.keyboard.down("Space");
  await student.see(({ tips }) => tips[0] + tips[1] >= 2);
  await page.keyboard.up("Space");
  assert.equal((await student.press("Give up")).title, "You gave up");
});

visit(
  "progress that commit ee09ac3 saved leads to the same step",
  async (visitor) => {
    const student = await studentAt(visitor, opening);
    await visitor.page.evaluate(() => localStorage.setItem("bezant-lessons", "cover=1&settle=0&reward=2&attack=40+3+77&step=attack"));
    await visitor.page.reload();
    await student.see();
    assert.match((await student.press("Go on")).picture, /Confirmations: 0\/3.*You, secretly: 40 %/);
    for (const name of ["cover", "settle", "reward"]) {
      await studentAt(visitor, `#step=${name}`);
      await student.see(({ step, isDone }) => step === name && isDone);
    }
  },
  still,
);

visit(
  "progress that version 0.2.0 has saved leads to the matching step, with the same sellers and deeds",
  async (visitor) => {
    const student = await studentAt(visitor, opening);
    await visitor.page.evaluate(() => localStorage.setItem("bezant-lessons", "bank=200&spot=1&cover=both&buy=7&twice=1&right=2&nonce=1000&heal=1&majority=60+6&step=right"));
    await visitor.page.reload();
    await student.see();
    assert.equal((await student.press("Go on")).step, "vote");
    assert.match((await student.press("Back")).picture, /A: to Heidi B: to Bob/);
    await studentAt(visitor, "#step=report");
    assert.match((await student.see(({ title }) => title === "What you did")).picture, /Forged 200.*Relinked.*Heidi and Bob.*Mined a block/);
  },
  still,
);

visit(
  "holding the button stops mining at a lead, and releasing it mines no further block",
  async (visitor) => {
    const { page } = visitor;
    await page.clock.install();
    const student = await studentAt(visitor, "#step=attack");
    // This race is won after three blocks, and lost afterwards.
    await page.evaluate(() => void (Math.random = () => 121.5 / 999_999));
    await student.see();
    await student.press("Pay Grace");
    await button(page, "Hold to mine").hover();
    await page.mouse.down();
    const { tips } = await student.see(({ title }) => title === "You are ahead!");
    await page.clock.runFor(5000);
    await page.mouse.up();
    const seen = await student.press("Publish");
    assert.deepEqual([seen.title, seen.tips], ["You took it back", tips]);
  },
  still,
);

if (!isSite) {
  visit("a step whose request has failed can be tried again", async (visitor) => {
    const { page } = visitor;
    await page.route("**/api/hash", (route) => route.abort());
    const student = await studentAt(visitor, "#step=hash");
    await student.see(({ options }) => options.includes("Try again"));
    await page.unrouteAll();
    assert.match((await student.press("Try again")).picture, /^↓ hash( ?[0-9a-f]){64}$/);
    visitor.forget("ERR_FAILED");
  });
}
