// SPDX-License-Identifier: Apache-2.0
// For tests/readme_test.py: opens ADDRESS, and does what the VISITOR does first. PICTURES names a folder for a screenshot.
import assert from "node:assert/strict";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { Student } from "../class/student";
import { ChromiumPhone, phoneSize } from "../wallet/phone";
import { openBrowser } from "./visit";

const { ADDRESS: address = "", VISITOR: visitor = "", PICTURES: pictures } = process.env;
const errors: string[] = [];

async function pageWith(browser: Browser, text: RegExp): Promise<Page> {
  const page = await browser.newPage();
  page.on("pageerror", (error) => errors.push(error.message));
  await page.goto(address);
  await page.getByText(text).filter({ visible: true }).first().waitFor({ timeout: 60_000 });
  return page;
}

const visitors: Record<string, (browser: Browser) => Promise<Page>> = {
  watcher: (browser) => pageWith(browser, /Alice|Money without a bank/),
  teacher: (browser) => pageWith(browser, /1 student/),
  researcher: (browser) => pageWith(browser, /propagation/),
  async student(browser) {
    const zoe = await Student.open(browser, address, "Zoë", errors);
    await zoe.press("Join");
    await zoe.sees("You are in");
    return zoe.page;
  },
  /** Prints her address, and waits for a payment of 20 Pawn. */
  async member(browser) {
    const mia = await ChromiumPhone.inTab(await browser.newContext(phoneSize), "member");
    mia.unit = "Pawn";
    await mia.join(address);
    await mia.seesBalance("0.00");
    console.log(await mia.request("", "Welcome"));
    await mia.sees(/\+20\.00/);
    errors.push(...mia.tab.errors);
    return mia.page;
  },
};

const browser = await openBrowser();
try {
  const page = await visitors[visitor](browser);
  if (pictures) await page.screenshot({ path: join(pictures, `first-${visitor}.png`) });
  assert.deepEqual(errors, []);
} finally {
  await browser.close();
}
