// SPDX-License-Identifier: Apache-2.0
// Mining, hashes and signatures by hand, and following a payment. Node's own cryptography says what must be shown.
import assert from "node:assert/strict";
import { createHash, createPublicKey, verify } from "node:crypto";
import { searchesIn } from "../../src/mining/searches";
import { blockNumber } from "../../src/numbers";
import { alice } from "../world";
import { rooms } from "./rooms";
import { eventually, visits } from "./visit";

const visit = visits();
const sha256 = (bytes: Buffer | string): Buffer => createHash("sha256").update(bytes).digest();

visit("a miner's attempts are the hashes of its header, and the winning nonce works by hand", async (visitor) => {
  const { page } = visitor;
  await visitor.open("#scenario=classroom&set=seed=5&view=mining&at=0");
  const run = await visitor.run();
  const { miner, nonce, hash } = run.blocks[blockNumber(1)];
  const [search] = searchesIn(run)[miner ?? alice];
  await page.getByRole("combobox", { name: "Miner" }).selectOption(`${search.who}`);
  await visitor.press("Go to its first attempts");
  await page.getByText("mines on block 0: 12 attempts so far.").waitFor();
  const rows = page.locator(".attempts tbody tr");
  await eventually(async () => {
    const expected = [8, 9, 10, 11].map((tried) => {
      const header = Buffer.from(search.header, "hex");
      header.writeUInt32LE(tried, 76);
      return [`${tried}`, sha256(sha256(header)).reverse().toString("hex"), "too large"].join(" ");
    });
    assert.deepEqual((await rows.allInnerTexts()).slice(0, 4).map((text) => text.replace(/\s+/g, " ")), expected);
  });
  await page.getByRole("textbox", { name: "Your nonce" }).fill(`${nonce - 1}`);
  await visitor.press("Try the next nonce");
  await rows.filter({ hasText: hash }).getByText("✓ a block").waitFor();
  await page.getByRole("textbox", { name: "Your nonce" }).fill("4294967296");
  await page.getByText("Enter a whole number").waitFor();
});

visit("another difficulty gives a run with that target", async (visitor) => {
  await visitor.open("#scenario=classroom&view=difficulty&at=0");
  await visitor.begin(() => visitor.press("1,000"));
  assert.equal(Math.round((await visitor.run()).world.hashesPerBlock), 1000);
  await visitor.page.getByRole("button", { name: "1,000", pressed: true }).waitFor();
});

visit("the table of difficulties shows no unfinished mean, and is not calculated again after a press", async (visitor) => {
  const { page } = visitor;
  await visitor.open("#scenario=classroom&view=difficulty&at=0");
  const cells = (): Promise<string[]> => page.locator(".difficulty .estimate").allInnerTexts();
  const seen = new Set<string>();
  await eventually(async () => {
    for (const cell of await cells()) seen.add(cell);
    assert.equal(await page.locator(".difficulty table").getAttribute("aria-busy"), "false");
  });
  const means = await cells();
  assert.deepEqual(Array.from(seen).filter((cell) => !means.includes(cell)), []);
  await visitor.begin(() => visitor.press("1,000"));
  assert.deepEqual(await cells(), means);
});

visit("the hash of what is typed is its SHA-256", async (visitor) => {
  await visitor.open("#view=hash&at=0");
  for (const text of ["", "Zoë pays 李 \"1\" BZT\n", "x".repeat(100_000)]) {
    await visitor.page.getByRole("textbox").fill(text);
    await eventually(async () => assert.equal(await visitor.page.locator("output").innerText(), sha256(text).toString("hex")));
  }
  await visitor.page.getByRole("textbox").fill("x".repeat(100_001));
  await visitor.page.getByText("Give at most 100,000 bytes").waitFor();
  visitor.forget("status of 400");
});

visit(
  "no line within a hash looks like the start of one",
  async (visitor) => {
    const { page } = visitor;
    await visitor.open("#scenario=classroom&set=seed=5&view=mining&at=4.2");
    await page.locator(".header-values .digits").first().waitFor();
    const lines = await page.locator(".digits").evaluateAll((all) => all.map((one) => one.clientHeight / parseFloat(getComputedStyle(one).fontSize)));
    assert.ok(Math.max(...lines) < 2);
    await visitor.press("By hand");
    await page.getByText("Change one letter.").waitFor();
    const halves = (): Promise<unknown> =>
      page.locator("output span").evaluateAll((all) => all.map((half) => [getComputedStyle(half, "::before").content, half.textContent.length, half.getBoundingClientRect().right < innerWidth]));
    await eventually(async () => assert.deepEqual(await halves(), [["none", 32, true], ['"…"', 32, true]]));
  },
  rooms.phone,
);

visit("a signature is one of Ed25519, and fails after any change", async (visitor) => {
  const { page } = visitor;
  await visitor.open("#view=signature&at=0");
  const expect = (fits: boolean): Promise<void> => page.locator(".verdict[aria-busy=false]").getByText(fits ? "signature fits" : "does not fit").waitFor();
  await expect(true);
  const field = page.getByRole("textbox", { name: "Signature" });
  const signature = await field.inputValue();
  const [message, key] = (await page.locator(".values code").allInnerTexts()).map((text) => Buffer.from(text, "hex"));
  const publicKey = createPublicKey({ key: { kty: "OKP", crv: "Ed25519", x: key.toString("base64url") }, format: "jwk" });
  assert.ok(verify(null, message, publicKey, Buffer.from(signature, "hex")));
  const changes = [
    () => page.getByRole("textbox", { name: "Amount" }).fill("1.51"),
    () => page.getByRole("combobox", { name: "Payee" }).selectOption("Carol"),
    () => field.fill("0".repeat(128)),
  ];
  for (const change of changes) {
    await change();
    await expect(false);
    await visitor.press("Sign");
    await expect(true);
  }
  await page.getByRole("combobox", { name: "Signer" }).selectOption("Judy");
  await visitor.press("Sign");
  await expect(false);
});

visit("a payment is followed from where it sets out until all have it", async (visitor) => {
  const { page } = visitor;
  await visitor.open("#scenario=classroom&set=seed=5&at=4");
  await page.getByRole("combobox", { name: "Follow" }).selectOption("Grace → Bob");
  await page.locator(".story").getByText("in the mempool of 1 participant").waitFor();
  await page.locator(".legend").getByText("has Grace → Bob").waitFor();
  await page.getByRole("slider", { name: "Time" }).focus();
  await visitor.goToEnd();
  await page.locator(".story").getByText("All 10 participants have it in a block").waitFor();
});
