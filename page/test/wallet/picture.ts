// SPDX-License-Identifier: Apache-2.0
// Makes the picture of the wallet: a request for money, its payment, and the receipt.
import { savePicture } from "../browser/png";
import { openBrowser } from "../browser/visit";
import { Founder } from "./founder";
import { ChromiumPhone } from "./phone";

const viewport = { width: 320, height: 700 };
const founder = await Founder.start("127.0.0.1");
const browser = await openBrowser();
try {
  const [mia, ben] = await Promise.all(["mia", "ben"].map(async (name) => ChromiumPhone.inTab(await browser.newContext({ viewport }), name)));
  const pictureOf = async ({ page }: ChromiumPhone): Promise<string> => {
    await page.evaluate(() => scrollTo(0, 0));
    return `<img src="data:image/png;base64,${(await page.screenshot()).toString("base64")}">`;
  };
  for (const phone of [mia, ben]) await phone.join(founder.invitation);
  await founder.pay(await mia.request("25", "Welcome"));
  await mia.sees(/confirmation/);
  await mia.open(await ben.request("2.5", "Tournament fee", "Ben"));
  await mia.readFee();
  const pictures = [await pictureOf(ben), await pictureOf(mia)];
  await mia.press("Pay 2.50");
  await mia.sees(/✓ 2\.50/);
  await mia.press("Ben: Tournament fee");
  await mia.sees(/is in block/);
  pictures.push(await pictureOf(mia));
  const all = await browser.newPage({ viewport: { ...viewport, width: 3 * viewport.width + 12 } });
  await all.setContent(`<body style="display: flex; gap: 6px; margin: 0; background: #16202c">${pictures.join("")}`);
  await savePicture(all, "../docs/phone.png");
} finally {
  await browser.close();
  await founder.end();
}
