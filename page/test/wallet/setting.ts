// SPDX-License-Identifier: Apache-2.0
// What most tests of the wallet start from: a node, a server in front of it, and Chromium on another host.
import assert from "node:assert/strict";
import type { TestContext } from "node:test";
import { browserOnOtherHost } from "../class/other_host";
import { Founder } from "./founder";
import { Front } from "./front";
import { ChromiumPhone, phoneSize } from "./phone";

export interface Setting {
  founder: Founder;
  front: Front;
  /** The invitation by way of the front. */
  invitation: string;
  /** Gives a phone without a wallet; or another tab of a phone. */
  phone: (name: string, same?: ChromiumPhone) => Promise<ChromiumPhone>;
  /** Gives a phone at its home screen, whose wallet has one confirmed payment of 25 BZT. */
  member: (name: string) => Promise<ChromiumPhone>;
  /** Gives a link that asks to pay the founder. */
  bill: (fields: string) => Promise<string>;
}

export async function setUp(context: TestContext): Promise<Setting> {
  const { browser, host } = await browserOnOtherHost();
  context.after(() => browser.close()); // also if the node does not start; else the test would never end
  const founder = await Founder.start(host);
  const front = await Front.start(founder.server, host);
  const invitation = front.linkOf(founder.invitation);
  const phones: ChromiumPhone[] = [];
  context.after(async () => {
    front.end();
    await founder.end();
    assert.deepEqual(phones.flatMap(({ tab }) => tab.errors), []);
  });
  const phone: Setting["phone"] = async (name, same) => {
    const made = await ChromiumPhone.inTab(same?.page.context() ?? (await browser.newContext(phoneSize)), name);
    phones.push(made);
    return made;
  };
  const member: Setting["member"] = async (name) => {
    const made = await phone(name);
    await made.join(invitation);
    await founder.pay(await made.request("25", "Welcome"));
    await made.press("Close");
    await made.seesBalance("25.00");
    return made;
  };
  return { founder, front, invitation, phone, member, bill: async (fields) => `${invitation}&to=${await founder.address()}&${fields}` };
}
