// SPDX-License-Identifier: Apache-2.0
// Both ends of moving.ts: the old tab asks for the address, and the new page asks whether to take the key.
import { useEffect, useState, type ReactNode } from "react";
import { classAt, fragmentOf, readPageAddress } from "./moving";
import type { Ticket, Visit } from "./visits";

/** Most connections are back sooner. */
const patienceMilliseconds = 10_000;

/** Appears a while after it is mounted. Only what the student types decides where the key goes. */
export function MoveAway({ visit }: { visit: Visit }): ReactNode {
  const [isDue, setDue] = useState(false);
  const [typed, setTyped] = useState("");
  const [answer, setAnswer] = useState("");
  useEffect(() => {
    const timer = setTimeout(() => setDue(true), patienceMilliseconds);
    return () => clearTimeout(timer);
  }, []);
  const move = async (): Promise<void> => {
    const page = readPageAddress(typed, location.protocol);
    if (page === null) return setAnswer("This is no address. Copy it from the wall.");
    if (page === new URL(".", location.href).href) return setAnswer("You are at this address. Check your network, or ask the teacher.");
    setAnswer("Your phone asks there …");
    if ((await classAt(page, visit.code)) === visit.id) return location.assign(page + fragmentOf(visit));
    setAnswer("Your class does not answer there. Compare the address with the wall, and check your network.");
  };
  if (!isDue) return null;
  return (
    <form
      className="card"
      onSubmit={(event) => {
        event.preventDefault();
        void move();
      }}
    >
      <h2>Does the wall show a new address?</h2>
      <p className="soft small">
        Then do not scan it, and do not reload: only this tab can bring your key there. Whoever runs that address could take your
        key, so type only what the wall shows.
      </p>
      <label className="field wide">
        <span>new address</span>
        <input value={typed} onChange={(event) => setTyped(event.target.value)} inputMode="url" autoComplete="off" autoCapitalize="none" spellCheck={false} required />
      </label>
      <button type="submit" className="primary">
        Go there with my key
      </button>
      <p role="status" className="small">
        {answer}
      </p>
    </form>
  );
}

/** `here` is what this browser has for the class of the ticket. */
export function MoveIn({ ticket, here, answer }: { ticket: Ticket; here: Visit; answer: (isTaken: boolean) => void }): ReactNode {
  const replaces = here.id !== "" && here.seed !== ticket.seed;
  return (
    <section className="card">
      <h2>
        Go on as <bdi>{ticket.name}</bdi>?
      </h2>
      <p>
        This link brings a secret key. Take it only if you have just typed this address in your old tab. If somebody sent you the
        link, they have the key too, and can spend its money.
      </p>
      {replaces && (
        <p className="impossible">
          You are in this class already, as <bdi>{here.name}</bdi>. You would lose that seat and its money.
        </p>
      )}
      <div className="buttons">
        <button type="button" onClick={() => answer(false)}>
          No, leave it
        </button>
        <button type="button" onClick={() => answer(true)}>
          {replaces ? "Replace my key" : "Yes, it is my key"}
        </button>
      </div>
    </section>
  );
}
