// SPDX-License-Identifier: Apache-2.0
// Setups that differ from the guide. Each works, or `bezant status` names what is missing.
import assert from "node:assert/strict";
import { appendFileSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { atLast, Machine, Router, World } from "./world";

const secret = "--password-file password";
const founding = `--name 'Chess Club' --unit Pawn ${secret}`;
const timeout = 600_000;

async function worldFor(context: TestContext): Promise<World> {
  const world = new World();
  context.after(() => world.end());
  await world.startAuthority();
  return world;
}

const bootAll = (...machines: Machine[]): Promise<Machine[]> => Promise.all(machines.map((each) => each.boot(true)));
const statusAt = async (machine: Machine, url: string): Promise<string> => (await machine.type(`curl --silent --max-time 3 --output /dev/null --write-out '%{http_code}' ${url}`)).text;

async function makeSigners(founder: Machine, others: Machine[], invitation: string): Promise<void> {
  for (const each of others) await each.runClub(`--join '${invitation}'`);
  await founder.good(`bezant signers add ${(await Promise.all(others.map((each) => each.key()))).join(" ")} --yes`);
}

void test("a home that members have used becomes public, and keeps its plain address for its own network", { timeout }, async (context) => {
  const world = await worldFor(context);
  const router = new Router(world, "198.18.1.1/16");
  const [ada, mia, far] = await bootAll(new Machine(world, "ada", "192.168.1.20/24", router), new Machine(world, "mia", "192.168.1.30/24", router), new Machine(world, "far", "198.18.100.1/16"));
  router.forward(ada, 80, 443, 7433, 7434);
  for (const name of ["pay", "blog"]) world.name(`${name}.example.org`, router.address);
  await mia.good(`bezant wallet create my.bzw --server '${await ada.runClub(founding)}' ${secret}`);
  assert.match((await ada.type("bezant club chess --service")).text, /runs in a terminal/);
  assert.match((await ada.type("bezant club chess --public pay.example.org")).text, /sudo apt install caddy/);
  await ada.good("sudo apt install caddy");
  assert.match((await ada.type("bezant club chess --public pay.example.org")).text, /runs in a terminal/);
  await ada.pressCtrlC();
  const caddyfile = join(ada.disk, "caddy/Caddyfile");
  appendFileSync(caddyfile, 'blog.example.org {\n\trespond "my blog"\n}');
  const before = readFileSync(caddyfile, "utf8");
  assert.doesNotMatch(before, /pay\.example/);
  assert.match((await ada.type("bezant club chess --public blog.example.org")).text, /has the site blog\.example\.org already/);

  await ada.good("bezant club chess --service");
  assert.match(await ada.good("bezant club chess --public https://Pay.example.org/"), /members have used http:\/\/192\.168\.1\.20:7434.*keep-plain=false/s);
  await ada.good("bezant club chess --public pay.example.org");
  const shipped = readFileSync("../deploy/caddy/club.Caddyfile", "utf8").replace(/^#.*\n/gm, "");
  assert.equal(readFileSync(caddyfile, "utf8").replace(/\n# Added.*\n/, ""), before + shipped);
  await atLast(async () => assert.equal(await far.good("curl --silent https://blog.example.org"), "my blog"));
  await atLast(async () => assert.equal(await statusAt(far, "https://pay.example.org"), "200"));
  assert.deepEqual([await statusAt(mia, "http://192.168.1.20:7434"), await statusAt(far, "http://pay.example.org:7434")], ["200", "403"]);
  assert.match(await ada.invitation(), /^https:\/\/pay\.example\.org\/#network=\w+&servers=192\.168\.1\.20:7434$/);

  // The router has no NAT loopback, so only another machine can tell that the name works.
  await ada.says(1, /https:\/\/pay\.example\.org \(connection refused\) does not answer/);
  await far.runClub(`--join '${await ada.invitation()}'`);
  await ada.good(`bezant signers admit ${/machine id (\w+)/.exec((await far.type("bezant status")).text)?.[1]}`);
  await ada.says(0, /NAT loopback/);

  assert.match((await ada.type("bezant club chess --set rpc-listen=192.168.1.20:1")).text, /settings are as they were/);
  assert.match((await ada.type("bezant club chess --set listen=127.0.0.1:7432")).text, /settings are as they were/);
  assert.match(await ada.good("bezant club chess --set keep-plain=false"), /service has started again/);
  await ada.cutPower();
  await ada.powerOn();
  assert.doesNotMatch(await ada.invitation(), /192\.168/);
  assert.equal(await statusAt(mia, "http://192.168.1.20:7434"), "000");
  await atLast(async () => assert.equal(await far.good("curl --silent https://pay.example.org/former"), "http://192.168.1.20:7434"));
});

void test("four homes that forward their ports announce addresses that nobody reaches", { timeout }, async (context) => {
  const world = await worldFor(context);
  const routers = [1, 2, 3, 4].map((number) => new Router(world, `198.18.${number}.1/16`));
  const [ada, ...others] = await bootAll(...routers.map((router, at) => new Machine(world, `home${at}`, `192.168.1.${20 + (at % 3)}/24`, router)));
  [ada, ...others].forEach((machine, at) => routers[at].forward(machine, 7433, 7434));
  const invitation = (await ada.runClub(founding)).replace(ada.address, routers[0].address);
  assert.match((await others[0].type(`bezant club chess --join '${invitation}'`)).text, /serves plain http only to its own network/);
  await ada.pressCtrlC();
  await ada.good("bezant club chess --set plain-http=all");
  await ada.runClub();
  await makeSigners(ada, others, invitation);
  await ada.says(1, /members cannot pay while 192\.168\.1\.20 is off: .*--public/, /4 of 4 answer; if one more fails/);
  assert.doesNotMatch(await ada.invitation(), /servers=/);
});

void test("the others follow the founder to https, which leaves the members one server until a second machine has it", { timeout }, async (context) => {
  const world = await worldFor(context);
  const [ada, ben, ...others] = await bootAll(...["ada", "ben", "cy", "dee"].map((name, at) => new Machine(world, name, `198.18.10${at}.1/16`)));
  await makeSigners(ada, [ben, ...others], await ada.runClub(founding));
  await ada.says(0, /1 more may fail/);
  ada.close(7434);
  await ada.says(1, /http:\/\/198\.18\.100\.1:7434 does not answer, although its node runs/);
  ada.open();
  for (const [name, machine] of Object.entries({ ada, ben })) {
    world.name(`${name}.example.org`, machine.address);
    await machine.pressCtrlC();
    await machine.good(`sudo apt install caddy && bezant club chess --public ${name}.example.org --service`);
    for (const each of [ada, others[0]]) await (machine === ada ? each.says(1, /members cannot pay while ada\.example\.org is off/) : each.says(0, /1 more may fail/));
    await atLast(async () => assert.match(await others[1].invitation(), /^https:\/\/ada\.example\.org\//));
  }
});

void test("machines that have only IPv6 invite, join and become public", { timeout }, async (context) => {
  const world = await worldFor(context);
  const [ada, ben] = await bootAll(new Machine(world, "ada", "2001:db8::a/64"), new Machine(world, "ben", "2001:db8::b/64"));
  const plain = await ada.runClub(founding);
  assert.match(plain, /^http:\/\/\[2001:db8::a\]:7434\//);
  assert.equal(await statusAt(ben, "http://[2001:db8::a]:7434"), "200");
  await ada.pressCtrlC();
  world.name("pay.example.org", ada.address);
  assert.doesNotMatch(await ada.good("sudo apt install caddy && bezant club chess --public pay.example.org --service"), /members have used/);
  await ada.says(0, /only this machine has tried https:\/\/pay\.example\.org/);
  await ben.good(`bezant club chess --join '${(await ada.invitation()).replace("https://", "")}' --service && bezant wallet create my.bzw --server '${await ada.invitation()}' ${secret}`);
  await ada.good(`bezant wallet send ${(await ben.good("bezant wallet address my.bzw")).trim()} 5 ${secret}`);
  await ben.says(0, /blocks 1 /);
  assert.equal(await statusAt(ben, "http://[2001:db8::a]:7434"), "000");
  assert.match(await ada.good("bezant club chess --set public="), /Caddy still passes https:\/\/pay\.example\.org on/);
});

void test("a service runs in any folder, moves with it, and a second one that fails leaves nothing behind", { timeout }, async (context) => {
  const world = await worldFor(context);
  const ada = await new Machine(world, "ada", "198.18.100.1/16").boot(true);
  const odd = `'a "b" 5% $HOME/chess'`;
  await ada.good(`bezant club chess ${founding} --service`);
  assert.match(await ada.good("bezant status"), /^All is well/);
  assert.notEqual((await ada.type(`bezant club other/chess ${founding} --service`)).code, 0);
  await ada.good(`bezant status && systemctl --user stop bezant-chess && mkdir "$(dirname ${odd})" && mv chess ${odd}`);
  for (const line of ["bezant status", "bezant club chess"]) assert.match((await ada.type(line)).text, /club was in \S+\/chess/);
  await ada.good(`bezant club ${odd} --service`);
  await ada.cutPower();
  await ada.powerOn();
  await ada.says(0, /^All is well/);
  assert.equal(await ada.good("ls .config/systemd/user/default.target.wants"), "bezant-chess.service\n");
});
