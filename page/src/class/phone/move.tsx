// SPDX-License-Identifier: Apache-2.0
// Both ends of moving.ts: the old tab asks for the address, and the new page asks whether to take the key.
import { useEffect, useState, type ReactNode } from "react";
import { locale, t } from "../../language/language";
import { rich } from "../../language/rich";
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
    if (page === null) return setAnswer(t("This is no address. Copy it from the wall."));
    if (page === new URL(".", location.href).href) return setAnswer(t("You are at this address. Check your network, or ask the teacher."));
    setAnswer(t("Your phone asks there …"));
    if ((await classAt(page, visit.code)) === visit.id) return location.assign(`${page}${fragmentOf(visit)}&lang=${locale()}`);
    setAnswer(t("Your class does not answer there. Compare the address with the wall, and check your network."));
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
      <h2>{t("Does the wall show a new address?")}</h2>
      <p className="soft small">
        {t("Then do not scan it, and do not reload: only this tab can bring your key there. The owner of that address could take your key, so type only what the wall shows.")}
      </p>
      <label className="field wide">
        <span>{t("new address")}</span>
        <input value={typed} onChange={(event) => setTyped(event.target.value)} inputMode="url" autoComplete="off" autoCapitalize="none" spellCheck={false} required />
      </label>
      <button type="submit" className="primary">
        {t("Go there with my key")}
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
        {rich("Go on as {name}?", { name: <bdi>{ticket.name}</bdi> })}
      </h2>
      <p>
        {t("This link brings a secret key. Take it only if you have just typed this address in your old tab. If somebody sent you the link, they have the key too, and can spend its money.")}
      </p>
      {replaces && (
        <p className="impossible">
          {rich("You are in this class already, as {name}. You would lose that seat and its money.", { name: <bdi>{here.name}</bdi> })}
        </p>
      )}
      <div className="buttons">
        <button type="button" onClick={() => answer(false)}>
          {t("No, leave it")}
        </button>
        <button type="button" onClick={() => answer(true)}>
          {replaces ? t("Replace my key") : t("Yes, it is my key")}
        </button>
      </div>
    </section>
  );
}
