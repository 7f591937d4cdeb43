// SPDX-License-Identifier: Apache-2.0
// Everything works without a pointer.
import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { eventually, visits } from "./visit";

const visit = visits();

/** Marks all that Tab should reach with its position in the document, and returns how many there are. */
function markStops(): number {
  const scope = document.querySelector("dialog[open]") ?? document.body;
  const all = Array.from(scope.querySelectorAll<HTMLElement>("a[href], button, input, select, textarea, summary, [tabindex]"));
  const stops = all.filter((element) => {
    const isRadioStop = !(element instanceof HTMLInputElement) || element.type !== "radio" || element.checked;
    return element.tabIndex >= 0 && !element.matches(":disabled") && element.checkVisibility() && isRadioStop;
  });
  stops.forEach((element, position) => (element.dataset.stop = `${position}`));
  return stops.length;
}

/** The position of the focused element, and whether one can see that it is focused. */
function focused(): { stop: string | undefined; isSeen: boolean } {
  const element = document.activeElement as HTMLElement;
  const { outlineStyle, outlineWidth } = getComputedStyle(element);
  return { stop: element.dataset.stop, isSeen: outlineStyle !== "none" && parseFloat(outlineWidth) >= 2 };
}

/** Walks once through the page by Tab. */
async function checkTabOrder(page: Page): Promise<void> {
  const count = await page.evaluate(markStops);
  await page.locator("[data-stop='0']").focus();
  for (let position = 1; position < count; position += 1) {
    await page.keyboard.press("Tab");
    assert.deepEqual(await page.evaluate(focused), { stop: `${position}`, isSeen: true });
  }
  await page.keyboard.press("Tab");
  assert.notEqual((await page.evaluate(focused)).stop, `${count - 1}`, "Tab leaves the last element");
}

for (const view of ["network", "chain", "mining", "signature", "figures", "compare"]) {
  visit(`Tab leads through the view “${view}” in reading order, and one sees where one is`, async (visitor) => {
    await visitor.open(`#scenario=classroom&set=seed=1&view=${view}&at=20&participant=2`);
    await visitor.goToEnd();
    if (view === "mining") await visitor.page.getByRole("textbox").waitFor();
    await checkTabOrder(visitor.page);
  });
}

visit("a participant pays, and blocks are looked at, by keys alone", async (visitor) => {
  const { page } = visitor;
  const { keyboard } = page;
  await visitor.open("#scenario=classroom&set=seed=5&at=1");
  await page.locator(".participants").getByRole("button", { name: "Carol" }).focus();
  await keyboard.press("Enter");
  await page.getByRole("heading", { name: "Carol", exact: true }).waitFor();
  await page.getByRole("textbox", { name: "BZT", exact: true }).focus();
  await keyboard.press("Control+a");
  await keyboard.type("0.75");
  await visitor.begin(() => keyboard.press("Enter"));
  await page.getByText(/^Carol pays \w+ 0\.75 BZT$/).first().waitFor();
  await visitor.goToEnd();
  await keyboard.press("Home");
  assert.equal(await visitor.time(), 0);
  await keyboard.press(" ");
  await page.getByRole("button", { name: "Pause", exact: true }).waitFor();
  await keyboard.press(" ");
  await page.getByRole("button", { name: "Play", exact: true }).waitFor();

  await keyboard.press("End");
  await page.getByRole("button", { name: "Chain", exact: true }).focus();
  await keyboard.press("Enter");
  const newest = page.locator(".tree-block[tabindex='0']");
  await newest.focus();
  const name = await newest.innerText();
  await keyboard.press("ArrowLeft");
  await eventually(async () => {
    const element = page.locator(".tree-block:focus");
    assert.equal(await element.getAttribute("aria-pressed"), "true");
    assert.notEqual(await element.innerText(), name);
  });
});

visit("a window above the page keeps the keys, and Escape closes it", async (visitor) => {
  const { page } = visitor;
  await visitor.open("#scenario=classroom&set=seed=1&at=5");
  const opener = page.getByRole("button", { name: "Try an attack" });
  await opener.focus();
  await page.keyboard.press("Enter");
  await page.getByRole("dialog").waitFor();
  const time = await visitor.time();
  await checkTabOrder(page);
  await page.keyboard.press("ArrowRight");
  assert.equal(await visitor.time(), time);
  await page.keyboard.press("Escape");
  await eventually(async () => assert.equal(await page.getByRole("dialog").count(), 0));
  assert.ok(await opener.evaluate((element) => element === document.activeElement));
});

visit("space plays after a click on a tab, and a clicker leads through the rounds", async (visitor) => {
  const { page } = visitor;
  await visitor.open("#scenario=classroom&set=seed=1&at=0");
  const rounds = (await visitor.run()).events.flatMap(({ kind, at }) => (kind === "round" ? [Number(at.toFixed(2))] : []));
  for (const [key, round] of [["PageDown", 0], ["PageDown", 1], ["PageUp", 0]] as const) {
    await page.keyboard.press(key);
    assert.equal(await visitor.time(), rounds[round]);
  }
  await visitor.press("Chain");
  await page.keyboard.press(" ");
  await page.getByRole("button", { name: "Pause", exact: true }).waitFor();
});
