// SPDX-License-Identifier: Apache-2.0
// Measures how a phone restores the words of a founder with a month of rewards, and with a tenth of them, from a real node.
import { openBrowser } from "../browser/visit";
import { Founder } from "./founder";
import { ChromiumPhone, phoneSize } from "./phone";
import { pageSecondsOf } from "./slowing";

const tenth = 4_320;
const visits = 3;
const words = `${"abandon ".repeat(11)}about`;
const founder = new Founder();
const browser = await openBrowser();

async function secondsToRestore(rewards: number): Promise<number> {
  const times: number[] = [];
  while (times.length < visits) {
    const mia = await ChromiumPhone.inTab(await browser.newContext(phoneSize), "measure");
    await mia.open(founder.invitation);
    await mia.press("Restore from seed phrase");
    times.push(await pageSecondsOf(browser, () => mia.restore(words).then(() => mia.page.getByText("✓ up to date").waitFor({ timeout: 600_000 }))));
    await mia.seesBalance(`${10 * (rewards - 9)}.00`);
    await mia.page.context().close();
  }
  return times.sort((one, other) => one - other)[visits >> 1];
}

try {
  await founder.run(["wallet", "restore", "ada.bzw", "--network", "local", "--password-file", "password"], words);
  const address = await founder.address();
  await founder.serve("127.0.0.1", "--network", "local");
  const seconds: number[] = [];
  for (let tenths = 1; tenths <= 10; tenths += 1) {
    await founder.run(["rpc", "--wait", "20", "setmocktime", `${Math.round(Date.now() / 1000) - 1000 * (11 - tenths)}`]);
    await founder.run(["rpc", "generatetoaddress", `${tenth}`, address]);
    if (tenths === 1 || tenths === 10) seconds.push(await secondsToRestore(tenths * tenth));
  }
  const [few, all] = seconds;
  console.log(`${10 * tenth} rewards are restored in ${all.toFixed(1)} s of processor time (at most 30), ${(all / few).toFixed(1)} times a tenth of them (at most 12)`);
} finally {
  await browser.close();
  await founder.end();
}
