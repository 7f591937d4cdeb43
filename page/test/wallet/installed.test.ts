// SPDX-License-Identifier: Apache-2.0
// The wallet behind deploy/caddy/club.Caddyfile: the home screen, its own scanner, and a server that is off.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { chromium } from "playwright-core";
import { eventually } from "../browser/visit";
import { freePort } from "../free_port";
import { startCaddy } from "./caddy";
import { Founder } from "./founder";
import { ChromiumPhone, phoneSize } from "./phone";

void test("with TLS the page can be installed, scans a printed voucher, and opens without its server", async (context) => {
  const [founder, host] = [new Founder(), `127.0.0.1:${await freePort()}`];
  const file = (name: string): string => join(founder.folder, name);
  context.after(() => founder.end());
  await founder.createSigned();
  await founder.serve("127.0.0.1", "--wallet", "ada.bzw", "--sign", "ada.key", "--wallets-url", `https://${host}`);
  const proxy = startCaddy(founder, host);
  context.after(() => proxy.kill("SIGKILL"));
  const camera = ["--use-fake-ui-for-media-stream", "--use-fake-device-for-media-stream", `--use-file-for-fake-video-capture=${file("camera.mjpeg")}`];
  const args = [...camera, "--ignore-certificate-errors", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"];
  const browser = await chromium.launchPersistentContext(file("profile"), { executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium", args, ...phoneSize });
  context.after(() => browser.close());

  writeFileSync(file("members.csv"), "name,amount\nMia,20\n");
  await founder.run(["wallet", "vouchers", "members.csv", "--wallet", "ada.bzw", "--password-file", "password"]);
  const paper = await browser.newPage();
  await paper.setViewportSize({ width: 1280, height: 720 });
  await paper.goto(`file://${file("vouchers.html")}`);
  await paper.addStyleTag({ content: "body { rotate: 7deg; filter: blur(1px) }" });
  writeFileSync(file("camera.mjpeg"), await paper.screenshot({ type: "jpeg", scale: "css" }));

  const mia = await ChromiumPhone.inTab(browser, "installed");
  await eventually(() => mia.open(founder.invitation));
  await mia.join(founder.invitation);
  await mia.seesBalance("0.00", "home");
  await mia.press("Scan");
  await mia.inspect("scan");
  await mia.seesBalance("20.00");
  assert.deepEqual(await (await browser.newCDPSession(mia.page)).send("Page.getInstallabilityErrors"), { installabilityErrors: [] });

  await mia.page.evaluate(async () => void (await navigator.serviceWorker.ready));
  for (const end of [founder.end, () => Promise.resolve(proxy.kill("SIGKILL"))]) {
    await end();
    await mia.open(`https://${host}/`);
    await mia.sees(/20\.00 BZT.*does not answer/s, "offline");
  }
  assert.deepEqual(mia.tab.errors, []);
});
