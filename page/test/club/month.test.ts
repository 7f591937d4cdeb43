// SPDX-License-Identifier: Apache-2.0
// A month of a club with BZT, by the commands of docs/club-commands.md.
import assert from "node:assert/strict";
import { cpSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { eventually } from "../browser/visit";
import { freePort } from "../free_port";
import { statementOf } from "../samples/samples";
import { Club, drinkBeer, firstEvening, payByPasting } from "../wallet/bar";
import { password } from "../wallet/phone";
import { assertRecount } from "./recount";

void test("a club with signers lives a month", async (context) => {
  const club = await Club.start(context, "signed");
  const { founder } = club;
  const [mia, bar] = [await club.phone("mia"), await club.phone("bar")];
  const sent: string[] = [];
  mia.page.on("request", (request) => sent.push(request.url().split("#")[0], request.postDataBuffer()?.toString("hex") ?? ""));
  const { vouchers, code } = await firstEvening(club, mia, bar);

  await context.test("a voucher works once, and its secret reaches no server", async () => {
    const [, secret, coin] = /voucher=(.{32})(.{64})/.exec(vouchers[0]) ?? [];
    assert.deepEqual([coin, secret].map((part) => sent.join().includes(part)), [true, false]);
    await mia.open(vouchers[0]);
    await mia.sees(/has used this voucher already/);
    await mia.open(vouchers[1]);
    await mia.press("The voucher is mine");
    await mia.sees(/was used or taken back/, "used");
    await mia.press("Close");
  });

  await context.test("a hundred beers do not move the bar's code, and use up the limit", async () => {
    const place = await bar.page.locator(".qr").boundingBox();
    for (let beer = 3; beer <= 100; beer += 1) {
      await payByPasting(mia, code);
      await drinkBeer(mia, bar, beer);
      await mia.press("Done");
    }
    assert.deepEqual(await bar.page.locator(".qr").boundingBox(), place);
    await bar.sees(/150\.00 BZT in 100 payments/, "till");
    await payByPasting(mia, code);
    await mia.sees(/exceeds your limit.*\s+Password\s+Pay 1\.50 BZT/);
    await mia.open((await club.print("wallet request --standing", "bar.html"))[0]);
    await mia.sees(/This wallet knows that name at another address/, "imitated");
    await mia.open(`${founder.invitation}&to=${await founder.address()}&amount=1&name=the%20Bar%20`);
    await mia.sees(/This wallet knows that name at another address/);
  });

  await context.test("the treasurer sees who has paid her dues, and pays a table", async () => {
    await mia.open((await club.print("wallet request --table", "dues.html"))[0]);
    await mia.readFee();
    await mia.press("Pay 5.00 BZT");
    await mia.sees(/✓ 5\.00/);
    await mia.press("Done");
    assert.deepEqual((await founder.run(["wallet", "requests", "--wallet", "ada.bzw"])).match(/paid.*/g), ['paid, 5.00 received  "Dues, May: Mia"']);
    writeFileSync(join(founder.folder, "expenses.csv"), `address;amount;note\n${await mia.request("", "=1+1")};2,50;Cake\n`);
    await club.type("wallet send --table expenses.csv");
    await mia.sees(/2\.50 received/);
    await mia.press("Close");
    assert.match(await statementOf(mia), /,-1\.50,[\d.]+,,The bar,Beer,.*,2\.50,,,,'=1\+1,/s);
  });

  await context.test("a lost phone comes back from its seed phrase, with the statement of a terminal", async () => {
    await mia.clearStorage();
    await mia.open(founder.invitation);
    await mia.press("Restore from seed phrase");
    await mia.restore(mia.words);
    await mia.sees(/✓ up to date\s+47\.49/);
    await founder.balanceOfWords(mia.words);
    assert.equal(await statementOf(mia), await founder.run(["wallet", "statement", "mia.bzw"]));
  });

  const [kept, backup] = [[".bezant", "ada.key.votes"], join(founder.folder, "backup")];
  await context.test("at a new address, the page leads to the old money", async () => {
    await founder.end();
    for (const name of kept) cpSync(join(founder.folder, name), join(backup, name), { recursive: true });
    founder.port = await freePort();
    await club.serve();
    await eventually(() => Promise.resolve(assert.match(founder.log, /address has changed from .* restore from their seed phrases/)));
    for (const phone of [mia, bar]) {
      await phone.open(founder.invitation);
      await phone.sees(/This club has moved here/, "moved");
      await phone.press("Get my money");
      await phone.restore(phone.words);
    }
    await bar.seesBalance("170.00");
  });

  await context.test("a server from a backup gets the lost payment from the phones", async () => {
    await payByPasting(mia, code);
    await mia.type("Password", password);
    await mia.press("Pay 1.50 BZT");
    await mia.sees(/✓ 1\.50/);
    await bar.seesBalance("171.50");
    await founder.end();
    rmSync(join(founder.folder, ".bezant"), { recursive: true });
    cpSync(backup, founder.folder, { recursive: true });
    await club.serve();
    await eventually(async () => assert.match(await founder.run(["signers", "show"]), /missing_blocks/));
    const invitation = await founder.force("--signer", "ada.key");
    for (const phone of [mia, bar]) {
      await phone.open(invitation);
      await phone.press("Accept the new signers");
    }
    await bar.seesBalance("171.50");
  });

  await context.test("unused vouchers come back, and the statements equal a recount", async () => {
    assert.match(await club.type("wallet take-back Mia"), /used +Mia\n0\.00 BZT/);
    assert.match(await club.type("wallet take-back --all"), /^560\.00 BZT came back/m);
    const statements = [await club.type("wallet statement"), await statementOf(mia), await statementOf(bar)];
    await assertRecount(founder, statements, 1000 - 0.0001); // all but the salt of the vouchers
  });
});
