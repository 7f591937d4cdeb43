// SPDX-License-Identifier: Apache-2.0
// Every screen, light and dark, on a narrow phone, with large text, and with axe. Wrong input and hostile notes.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { violationsIn } from "../axe";
import { silence } from "./front";
import { password, type ChromiumPhone } from "./phone";
import { setUp } from "./setting";

const looks = [
  { name: "dark-large", colorScheme: "dark", fontSize: "200%" },
  { name: "light", colorScheme: "light", fontSize: "100%" },
] as const;

/** Lets the phone check each screen that the test names. */
async function inspectClosely(phone: ChromiumPhone): Promise<void> {
  const { page } = phone;
  await page.setViewportSize({ width: 320, height: 568 });
  phone.inspect = async (screen) => {
    for (const { name, colorScheme, fontSize } of looks) {
      await page.emulateMedia({ colorScheme });
      await page.waitForSelector(`html[data-theme=${colorScheme}]`);
      await page.evaluate((size) => (document.documentElement.style.fontSize = size), fontSize);
      assert.deepEqual(await violationsIn(page), [], `${screen}, ${name}`);
      assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${screen}, ${name}, is too wide`);
      if (process.env.PICTURES) await phone.tab.screenshot(join(process.env.PICTURES, `${name}-${screen}.png`));
    }
  };
}

void test("a member sees every screen", async (context) => {
  const { founder, invitation, phone, bill } = await setUp(context);
  const mia = await phone("screens");
  await inspectClosely(mia);

  await context.test("a request to pay leads through making a wallet, and a reload shows the words again", async () => {
    await mia.open(await bill("amount=2.5&note=Tournament%20fee"));
    await mia.sees(/asks you to pay 2\.50 BZT for “Tournament fee/, "welcome");
    await mia.press("Create a wallet");
    await mia.type("New password", "one");
    await mia.type("The password again", "another");
    await mia.press("Create the wallet");
    await mia.sees(/The two passwords differ/, "password");
    await mia.choosePassword("Create the wallet");
    const [words] = await mia.sees(/bring your money back\.\s+(.*)\s+Anyone/s);
    await mia.page.reload();
    await mia.sees(/You have not finished/, "unfinished");
    await mia.type("Password", password);
    await mia.press("Show the words");
    await mia.press("I have written");
    for (const place of await mia.sees(/Word (\d+)\s+Word (\d+)/)) await mia.type(`Word ${place}`, "bezant");
    await mia.press("Open the wallet");
    await mia.sees(/is another one/);
    await mia.press("Show the words again");
    await mia.writeWords();
    assert.deepEqual(mia.words.split(" "), words.trim().split(/\s+/));
    await mia.sees(/Check this payment.*Tournament fee.*has too little money/s, "too-little");
    await mia.press("Close");
    await mia.seesBalance("0.00", "empty");
  });

  await context.test("the storage has neither words nor password", async () => {
    const stored = await mia.page.evaluate(async () => {
      const result = <Value>(request: IDBRequest<Value>): Promise<Value> => new Promise((done) => (request.onsuccess = () => done(request.result)));
      const database = await result(indexedDB.open("bezant-wallet"));
      const records = await result(database.transaction("wallets").objectStore("wallets").getAll());
      database.close();
      return JSON.stringify([records, localStorage, sessionStorage, history.state], (_, value: unknown) => (value instanceof Uint8Array ? new TextDecoder().decode(value) : value));
    });
    assert.match(stored, /BZW.*BZL/);
    for (const secret of [password, mia.words.split(" ", 2).join(" ")]) assert.ok(!stored.includes(secret));
  });

  await context.test("notes stay text", async () => {
    const note = `<img src=x onerror=alert(1)>"&amount=9 ${"W".repeat(60)} שלום`;
    await founder.pay(await mia.request("123.456789", note));
    await mia.sees(/\+123\.456789\s+today/, "requested");
    await mia.press("Copy");
    await mia.sees(/Copied/);
    await mia.press("Close");
    await mia.press("<img");
    await mia.seesBalance("123.456789", "home");
    assert.ok((await mia.text()).includes(note));
    assert.equal(await mia.page.locator("img").count(), 0);
  });

  await context.test("a link that is damaged or of another network is explained", async () => {
    for (const [link, text] of [
      [await bill("amount=1&note=a%e2%80%aeb"), /The link is damaged at 'note'/],
      [await bill("amount=1e3"), /The link is damaged at 'amount'/],
      [(await bill("amount=1")).replace(/network=\w+/, "network=0123456789abcdef"), /serves another network/],
    ] as const) {
      await mia.page.goto(link);
      await mia.sees(text, "bad-link");
    }
    await mia.press("Go on without the link");
    await mia.seesBalance("123.456789");
  });

  await context.test("a pasted link fills the form, and wrong input is refused", async () => {
    const address = await founder.address();
    await mia.press("Pay");
    for (const [to, amount, text] of [
      [address.slice(0, -1), "1", /The address is invalid/],
      [invitation, "1", /This names nobody to pay/],
      [address, "1.2.3", /write it as 2\.50 or 2,50/],
      [address, "0.000001", /too small.*pay at least 0\.00000\d+ BZT/],
      [address, "123.456789", /can pay at most 123\.45678\d+ BZT now/],
    ] as const) {
      await mia.type("Link or address", to);
      await mia.type("Amount", amount);
      await mia.press("Continue");
      await mia.sees(text);
    }
    await mia.type("Link or address", await bill("amount=9&note=Tournament%20fee"));
    await mia.page.waitForFunction(() => document.querySelector<HTMLInputElement>("[name=amount]")?.value === "9.00");
    await mia.type("Amount", "2,5");
    await mia.inspect("pay");
    await mia.press("Continue");
    await mia.readFee("wrong");
    await mia.press("Pay 2.50");
    await mia.sees(/The password is wrong/);
  });

  await context.test("the words replace a forgotten password, and the notes stay", async () => {
    await mia.press("I forgot my password");
    await mia.restore(`${"abandon ".repeat(11)}about`);
    await mia.sees(/This is the seed phrase of another wallet/);
    await mia.type("Your seed phrase", mia.words.toUpperCase());
    await mia.choosePassword("Restore the wallet", "new");
    await mia.sees(/<img/);
    await mia.page.goBack();
    await mia.readFee("new");
    await mia.press("Pay 2.50");
    await mia.sees(/^Paid.*Tournament fee/s, "paid");
    await mia.press("Done");
  });

  await context.test("the settings show words and invitation, and remove the wallet", async () => {
    await mia.press("Settings");
    await mia.sees(/has no TLS|This page comes from 127/, "settings");
    await mia.press("Show my seed phrase");
    await mia.type("Password", "new");
    await mia.inspect("ask-words");
    await mia.press("Show the words");
    await mia.sees(new RegExp(mia.words.replaceAll(" ", "\\s+")));
    await mia.page.goBack();
    await mia.press("Invite a friend");
    await mia.sees(/Invitation/, "invite");
    const ben = await phone("invited");
    await ben.join(await mia.scan());
    await ben.seesBalance("0.00");
    await mia.page.goBack();
    await mia.press("Remove this wallet");
    await mia.press("I have my seed phrase");
    await mia.inspect("remove");
    await mia.press("Remove it");
    await mia.sees(/A wallet on this phone/);
    await mia.page.reload();
    await mia.sees(/A wallet on this phone/);
  });
});

/** Runs before the page. Taps the button in the moment in which it appears. */
function tapReceiveAtOnce(): void {
  const observer = new MutationObserver(() => {
    const button = Array.from(document.querySelectorAll("button")).find((each) => each.textContent === "Receive");
    if (button) observer.disconnect();
    button?.click();
  });
  observer.observe(document, { childList: true, subtree: true });
}

void test("the first tap after an invitation is opened is not lost", async (context) => {
  const { front, phone, invitation } = await setUp(context);
  const mia = await phone("quick");
  await mia.join(invitation);
  await mia.seesBalance("0.00");
  // React postpones its effects only after a slow render that no news have caused.
  front.conduct = () => silence;
  await (await mia.page.context().newCDPSession(mia.page)).send("Emulation.setCPUThrottlingRate", { rate: 20 });
  await mia.page.addInitScript(tapReceiveAtOnce);
  await mia.open(invitation);
  await mia.press("Show the code");
  await mia.sees(/^Receive.*cannot know which addresses were paid/s);
});

void test("requests share no address, and their list says which is paid", async (context) => {
  const { founder, member } = await setUp(context);
  const mia = await member("requests");
  const addresses: string[] = [];
  for (let count = 0; count < 21; count += 1) {
    await mia.press("Receive");
    await mia.type("Amount", "4");
    await mia.type("Note", `Ticket ${count}`);
    if (count === 20) await mia.page.getByRole("checkbox").check();
    await mia.press("Show the code");
    await mia.sees(/Scan to pay/);
    addresses.push(await mia.page.getByRole("textbox", { name: "Address" }).inputValue());
    assert.match(await mia.page.getByRole("textbox", { name: "Link" }).inputValue(), count === 20 ? /kind=standing/ : /kind=once/);
    await mia.press("Close");
  }
  assert.equal(new Set(addresses).size, addresses.length);
  await founder.pay(addresses[19], "1");
  await mia.press("Receive");
  await mia.press("Your requests");
  await mia.sees(/Ticket 20.*standing.*Ticket 19.*paid in part · 1.00 received.*Ticket 18.*open/s, "list");
  await founder.pay(addresses[19], "3");
  await mia.press("Ticket 19");
  await mia.sees(/^Received.*paid · 4.00 received/s, "paid");
});
