// SPDX-License-Identifier: Apache-2.0
// A phone in a club with signers (docs/signed.md).
import assert from "node:assert/strict";
import { cpSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { eventually } from "../browser/visit";
import { browserOnOtherHost, otherHost } from "../class/other_host";
import { freePort } from "../free_port";
import { payByPasting } from "./bar";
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
  await mia.sees(/New signers\?.*It undoes 1 payment.*\+25\.00.*paid anew/s, "consent");
  // A change of language reloads the page, whose address no longer has the invitation.
  for (const tag of ["de", "en"]) await mia.chooseLanguage(tag);
  await mia.press("Accept the new signers");
  await mia.seesBalance("7.00", "accepted");
  assert.deepEqual(mia.tab.errors, []);
});

void test("a phone warns of a link and a voucher of unknown signers, but not after an ordinary handover", async (context) => {
  const founder = new Founder();
  context.after(() => founder.end());
  await founder.createSigned();
  await founder.serve(otherHost()?.host ?? "127.0.0.1", "--wallet", "ada.bzw", "--sign", "ada.key");
  const { browser } = await browserOnOtherHost();
  context.after(() => browser.close());
  const mia = await ChromiumPhone.inTab(await browser.newContext(phoneSize), "epoch");
  await mia.join(founder.invitation);
  await mia.seesBalance("0.00");
  const unknown = `&epoch=${"ab".repeat(16)}`;
  const ofAda = ["--wallet", "ada.bzw", "--json"];

  writeFileSync(join(founder.folder, "list.csv"), "name,amount\nMia,5\n");
  const [voucher] = JSON.parse(await founder.run(["wallet", "vouchers", "list.csv", ...ofAda, "--password-file", "password"])) as { link: string }[];
  await mia.open(voucher.link + unknown);
  await mia.sees(/The voucher is from signers that this wallet does not follow/, "voucher");
  await mia.press("Take it anyway");
  await mia.seesBalance("5.00");

  const request = async (...terms: string[]): Promise<string> => (JSON.parse(await founder.run(["wallet", "request", ...terms, ...ofAda])) as { link: string }).link;
  const warned = /Check this payment.*The link is from signers that this wallet does not follow.*newest invitation.*Pay 2\.00 BZT/s;
  const link = (await request("--amount", "2")) + unknown;
  await payByPasting(mia, link);
  await mia.sees(warned);
  await mia.open(link);
  await mia.sees(warned, "warning");
  assert.doesNotMatch(await mia.text(), /abab|Accept/);
  await mia.open((await request()) + unknown);
  await mia.type("Amount", "2");
  await mia.press("Continue");
  await mia.sees(warned);

  await mia.open("about:blank");
  await founder.run(["signers", "change", "next.bzh", "--signer", "ada.key", "--signer", (await founder.run(["signers", "key", "ben.key"])).trim()]);
  for (const key of ["ada.key", "ben.key"]) await founder.run(["signers", "approve", "next.bzh", key, "--yes"]);
  const address = `127.0.0.1:${await freePort()}`;
  const ben = founder.run(["node", "--network", "chess-club.toml", "--sign", "ben.key", "--data", "ben", "--listen", address, "--rpc-listen", "127.0.0.1:0"]);
  context.after(() => Promise.all([founder.run(["rpc", "--data", "ben", "stop"]), ben]));
  await founder.run(["rpc", "--network", "chess-club.toml", "addnode", address, "add"]);
  await eventually(async () => assert.match(await founder.run(["signers", "submit", "next.bzh", "--network", "chess-club.toml"]), /These sign now/));
  const next = await request("--amount", "3");
  assert.match(next, /epoch=/);
  await mia.open(next);
  await mia.sees(/Pay 3\.00 BZT/);
  assert.doesNotMatch(await mia.text(), /does not follow/);
  assert.deepEqual(mia.tab.errors, []);
});
