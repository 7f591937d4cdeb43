// SPDX-License-Identifier: Apache-2.0
// The wallet shows no false money as confirmed, and says what is wrong with its server.
import assert from "node:assert/strict";
import { test } from "node:test";
import { eventually } from "../browser/visit";
import { Front, honestly, refusal, silence } from "./front";
import { less } from "./phone";
import { setUp } from "./setting";

function amountBytes(bezants: number): Buffer {
  const bytes = Buffer.alloc(8);
  bytes.writeBigUInt64LE(BigInt(bezants * 1e8));
  return bytes;
}

/** In a status, the fee rate follows version, kind, tip, work and shared block. */
const feeRateAt = 2 + 36 + 32 + 1;

/** Version 1, a refusal, of a payment, and the rule that it breaks. */
void test("a server that changes an amount is no longer believed, and a second server helps", async (context) => {
  const { founder, front, member } = await setUp(context);
  const mia = await member("lie");
  const link = await mia.request("7", "Prize");
  await mia.press("Close");
  front.conduct = async (kind, honest) => {
    const reply = await honest();
    const at = reply.indexOf(amountBytes(7));
    if (kind === "payments" && at >= 0) reply.set(amountBytes(700), at);
    return reply;
  };
  await founder.pay(link);
  await mia.sees(/not up to date\s+25\.00 BZT.*sent a payment with a false proof/s, "false-proof");
  assert.doesNotMatch(await mia.text(), /700\.00/);

  await mia.press("Settings");
  await mia.type("Invitation or URL", founder.invitation.replace(/network=..../, "network=0000"));
  await mia.press("Add the server");
  await mia.sees(/The link is for another network/);
  await mia.type("Invitation or URL", founder.invitation);
  await mia.press("Add the server");
  await mia.sees(/✓ has this wallet's chain/, "two-servers");
  await mia.press("Remove");
  await mia.page.locator(".server").nth(1).waitFor({ state: "detached" });
  await mia.press("Close");
  await mia.seesBalance("32.00");

  const second = await Front.start(founder.server, new URL(front.url).hostname);
  context.after(second.end);
  await mia.press("Settings");
  await mia.type("Invitation or URL", second.url);
  await mia.press("Add the server");
  await mia.sees(/(✓ has this wallet's chain.*){2}/s);
  await mia.press("Close");
  await mia.press("Prize");
  await mia.sees(/2 servers report the same chain/, "agree");
});

void test("a payment that only the server names is not counted", async (context) => {
  const { founder, member } = await setUp(context);
  const mia = await member("word");
  const link = await mia.request("3", "Pizza, from Ben");
  await mia.press("Close");
  await founder.run(["rpc", "setmining", "0"]);
  await founder.pay(link);
  await mia.sees(/25\.00 BZT\s+and 3\.00 on its way to you, says the server/);
  await mia.press("Pizza");
  await mia.sees(/on its way\s+Only the server says that it is on its way/, "waiting");
});

void test("a wallet with a silent server is not up to date, and does not pay", async (context) => {
  const { front, invitation, phone, member, bill } = await setUp(context);
  const mia = await member("silent");
  const link = await bill("amount=1");
  front.conduct = () => silence;
  await mia.open(link);
  await mia.sees(/does not answer \(timed out\).*The wallet is not up to date/s, "confirm");
  await mia.press("Close");
  await mia.sees(/not up to date\s+25\.00 BZT/, "home");

  const ben = await phone("silent-new");
  front.conduct = () => Promise.resolve(Buffer.from("<html>Please log in to this Wi-Fi</html>"));
  await ben.open(invitation);
  await ben.sees(/does not answer as a server of wallets/, "start");

  front.conduct = honestly;
  await mia.page.evaluate(() => dispatchEvent(new Event("online")));
  await mia.seesBalance("25.00");
});

void test("a refused payment can be given up", async (context) => {
  const { front, member, bill } = await setUp(context);
  const mia = await member("refused");
  front.conduct = (kind, honest) => (kind === "submit" ? Promise.resolve(refusal("fee_too_low")) : honest());
  await mia.open(await bill("amount=5&note=Dinner"));
  await mia.readFee();
  await mia.press("Pay 5.00");
  await mia.sees(/^Not sent yet.*refuses a payment \(fee_too_low\).*not sent yet.*Do not pay again/s, "signed");
  await mia.press("Abandon it");
  await mia.sees(/^Abandoned, but it may still count/, "given-up");
  await mia.press("Done");
  await mia.seesBalance("25.00", "home");
});

void test("a server that raises its fee after it was shown gets no more", async (context) => {
  const { front, member, bill } = await setUp(context);
  const mia = await member("fee");
  await mia.open(await bill("amount=5"));
  const fee = await mia.readFee();
  // A wallet asks for headers only after it has read a status.
  await new Promise<void>((heard) => {
    let isRaised = false;
    front.conduct = async (kind, honest) => {
      if (kind === "headers" && isRaised) heard();
      const reply = await honest();
      if (kind === "status") isRaised = reply.writeBigUInt64LE(1000n, feeRateAt) > 0;
      return reply;
    };
  });
  await mia.press("Pay 5.00");
  await mia.press("Done");
  await mia.seesBalance(less("25", "5", fee));
  await mia.open(await bill("amount=6"));
  assert.ok(Number(await mia.readFee()) > 100 * Number(fee));
});

void test("a hidden tab holds no connection, and catches up when it is shown", async (context) => {
  const { founder, front, member } = await setUp(context);
  const mia = await member("hidden");
  const link = await mia.request("1", "");
  await mia.press("Close");
  await founder.run(["rpc", "setmining", "0"]);
  const setHidden = (value: boolean): void => {
    Object.defineProperty(document, "hidden", { value, configurable: true });
    document.dispatchEvent(new Event("visibilitychange"));
  };
  await mia.tab.evaluate(setHidden, true);
  await eventually(() => Promise.resolve(assert.equal(front.held, 0)));
  await founder.pay(link);
  await founder.run(["rpc", "setmining", "1"]);
  await mia.tab.evaluate(setHidden, false);
  await mia.seesBalance("26.00");
});
