// SPDX-License-Identifier: Apache-2.0
// A phone in a club with signers (docs/signed.md).
import assert from "node:assert/strict";
import { cpSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { eventually } from "../browser/visit";
import { browserOnOtherHost, otherHost } from "../class/other_host";
import { freePort } from "../site/webkit";
import { Founder } from "./founder";
import { ChromiumPhone, phoneSize } from "./phone";

void test("a phone sees a payment as final, stops at a second history, and leaves its own only by consent", async (context) => {
  const [founder, host] = [new Founder(), otherHost()?.host ?? "127.0.0.1"];
  founder.port = await freePort();
  context.after(() => founder.end());
  await founder.createSigned();
  for (const end of ["key", "key.votes", "bzw"]) cpSync(join(founder.folder, `ada.${end}`), join(founder.folder, `old.${end}`));
  await founder.serve(host, "--wallet", "ada.bzw", "--sign", "ada.key");
  const { browser } = await browserOnOtherHost();
  context.after(() => browser.close());
  const mia = await ChromiumPhone.inTab(await browser.newContext(phoneSize), "signed");
  await mia.join(founder.invitation);
  const request = await mia.request("25", "Welcome");
  await founder.pay(request);
  await mia.sees(/Welcome\s+\+25\.00\s+today .* final/, "final");

  // The founder goes on from a backup while the phone is off.
  await mia.open("about:blank");
  await founder.end();
  await founder.serve(host, "--network", "chess-club.toml", "--wallet", "old.bzw", "--sign", "old.key", "--data", "old");
  await founder.pay(request, "7", "--data", "old");
  await eventually(async () => assert.equal(await founder.run(["rpc", "--data", "old", "getblockcount"]), "1\n"));
  await mia.open(founder.invitation);
  await mia.sees(/Two different blocks 1 were both signed/, "conflict");
  const download = mia.page.waitForEvent("download");
  await mia.press("Save the proof");
  assert.match(await founder.run(["verify", await (await download).path()]), /two different blocks 1/);

  await mia.open(await founder.force("--signer", "old.key", "--data", "old"));
  await mia.sees(/New signers\?.*It undoes 1 payment.*\+25\.00/s, "consent");
  // A change of language reloads the page, whose address no longer has the invitation.
  for (const tag of ["de", "en"]) await mia.chooseLanguage(tag);
  await mia.press("Accept the new signers");
  await mia.seesBalance("7.00", "accepted");
  assert.deepEqual(mia.tab.errors, []);
});
