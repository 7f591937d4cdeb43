// SPDX-License-Identifier: Apache-2.0
// The worker's part of the treasurer's desk. Her seed is only here, and only while the desk is unlocked.
import type { Condition, DeskStep } from "#messages/desk";
import type { Context } from "#messages/wallet";
import { ProgramError } from "../../channel/channel";
import { phrase, phrasedFailure } from "../../language/phrase";
import type { DeskRequests } from "../requests";
import type { Keeper } from "./keeper";
import { randomHex, toHex } from "./module";
import { post } from "./post";
import { deviceZone, zoneSince } from "./zones";

type DeskAnswers = { [Each in keyof DeskRequests]: (request: DeskRequests[Each][0]) => Promise<DeskRequests[Each][1]> };

/** How links for other phones begin (printed_invitation in src/wasm/wallet.hpp). */
export type Inviting = (forPrint: boolean) => Promise<Pick<Context, "invitation" | "page">>;

const unlockedMilliseconds = 15 * 60_000;
/** No club is older. */
const firstClubSeconds = Date.UTC(2025, 0) / 1000;
/** A handover of 50,000 coins takes so many payments. */
const stepsMax = 100;

export function deskAnswers(keeper: Keeper, page: string, inviting: Inviting): DeskAnswers {
  let [seed, locksAt, rankedAs] = ["", 0, ""];
  const setSeed = (next: string): null => (([seed, keeper.isDeskOpen, locksAt] = [next, next !== "", Date.now() + unlockedMilliseconds]), null);
  // A phone that sleeps runs no timer, so each use looks at the clock, too.
  const lockIfIdle = (): void => {
    if (!seed || Date.now() < locksAt) return;
    setSeed("");
    void keeper.step(() => null);
  };
  setInterval(lockIfIdle, 10_000);
  const unlocked = (): Pick<Context, "seed" | "deviceZone"> => {
    lockIfIdle();
    if (!seed) throw new ProgramError(phrasedFailure(phrase("the desk is locked"), phrase("type your password")));
    return { seed, deviceZone: deviceZone() };
  };
  const clubDays = (): Pick<Context, "zone" | "zoneChanges"> => {
    const zone = zoneSince(keeper.clubZone || "UTC", firstClubSeconds);
    if (zone) return zone;
    throw new ProgramError(phrasedFailure(phrase("this browser does not know the time zone {zone}", { zone: keeper.clubZone }), phrase("update it")));
  };
  const silence = (): never => {
    throw new ProgramError(phrasedFailure(phrase("{server} does not tell its state", { server: page })));
  };
  const askStatus = (body: string): Promise<Uint8Array> => post({ url: `${page}/status`, body }).then((reply) => (typeof reply === "string" ? silence() : reply));
  return {
    openDesk: ({ password }) => keeper.step(() => setSeed(keeper.ask("seed", { password }))),
    lockDesk: () => keeper.step(() => setSeed("")),
    touchDesk: () => Promise.resolve((lockIfIdle(), setSeed(seed))),
    async desk(request) {
      const desk = await keeper.askSettled("desk", { ...request, ...(await inviting(request.forPrint)), ...unlocked() });
      // A browser may have the desks of a treasurer and of her successor. Links prefer the one that is in office, and then any that has not handed over.
      if ((desk.role === "treasurer" || desk.role === "former") && rankedAs !== desk.role)
        await keeper.act(() => (keeper.expectWallet(), (rankedAs = desk.role)), { changes: { chosenAt: desk.role === "former" ? -1 : Date.now() } });
      return desk;
    },
    readSheet: async (sheet) => keeper.askSettled("readSheet", { ...sheet, ...unlocked() }),
    sealText: (request) => keeper.step(() => keeper.ask("sealText", { ...request, nonce: randomHex(24), ...unlocked() })),
    deskStep: async (order) => keeper.askSettled("deskStep", { ...order, ...unlocked(), isAgreed: false }),
    // It signs nothing while the desk is locked, and never repeats a payment that the treasurer has abandoned meanwhile.
    async deskOrder({ warnings, ...order }) {
      unlocked();
      let hasPaid = false;
      for (let count = 0; count < stepsMax; count += 1) {
        const next = (): DeskStep => {
          const request = { ...order, ...unlocked(), isAgreed: false };
          if (count === 0 && keeper.ask("deskStep", request).warnings.length > warnings)
            throw new ProgramError(phrasedFailure(phrase("the books have changed meanwhile"), phrase("read again what this will do")));
          return keeper.ask("deskStep", { ...request, isAgreed: !hasPaid });
        };
        const step = await keeper.act(next, { needsServer: true });
        if (step.isDone) return null;
        if (hasPaid) break;
        [order.head, hasPaid] = [step.head, step.isLast];
      }
      throw new ProgramError(phrasedFailure(phrase("this is not finished yet"), phrase("try again")));
    },
    cashOut: async (request) => keeper.askSettled("cashOut", { ...request, ...(await inviting(true)), ...unlocked() }),
    report: async (request) => keeper.askSettled("report", { ...request, ...clubDays(), ...unlocked() }),
    journal: async (request) => keeper.askSettled("journal", { ...request, ...clubDays(), ...unlocked() }),
    async status() {
      const challenge = toHex(await askStatus(""));
      const reply = await askStatus(await keeper.step(() => keeper.ask("challenge", { challenge, ...unlocked() })));
      return new Response(reply.slice()).json().catch(silence) as Promise<Condition[]>;
    },
  };
}
