// SPDX-License-Identifier: Apache-2.0
// What the wall has only on a server of many classes: its secret, its expiry, and deleting it.
import { type ReactNode, useEffect, useState } from "react";
import type { Failure } from "#messages/run";
import { ProgramError } from "../../channel/channel";
import { authorize } from "../../channel/server";
import { t } from "../../language/language";
import { rich } from "../../language/rich";
import { Problem } from "../../problem";
import { ask, failureOf } from "../../program";
import { recall, remember } from "../../storage";
import { failureText, timeOf } from "../wording";
import { forgetOwnClass, ownClasses } from "./own_classes";

/** The answer to GET api/room, and to POST api/room with the kind "delete". `expires` is a Unix time. */
interface Room {
  code: string;
  expires: number;
}

export const isOnServer = location.pathname.endsWith("/wall/");
/** What students open. */
export const firstPage = new URL("..", location.href).href;

const key = "bezant-wall-secret";
let secret = "";

/** Takes the secret out of the address, which the whole class sees on the projector. This tab keeps it. */
export function takeSecret(): void {
  if (!isOnServer) return;
  // The secret itself, or the code of a class that this browser keeps, and may have forgotten since.
  const given = /^#(\w+)/.exec(location.hash)?.[1] ?? recall("sessionStorage", key) ?? "";
  secret = ownClasses().find(({ code }) => code === given)?.secret ?? given;
  remember("sessionStorage", key, given);
  history.replaceState(null, "", location.pathname);
  authorize(`Bearer ${secret}`);
  window.addEventListener("hashchange", () => location.reload());
  window.addEventListener("pageshow", ({ persisted }) => persisted && location.reload());
}

export function ClassOnServer(): ReactNode {
  const [room, setRoom] = useState<Room | null>(null);
  const [note, setNote] = useState("");
  const fail = (error: unknown): void => setNote(failureText(failureOf(error)));
  useEffect(() => void ask<Room>("api/room").then(setRoom, fail), []);
  const link = `${location.href}#${secret}`;
  // Only a secure page has a clipboard.
  const copy = (): void => void Promise.resolve().then(() => navigator.clipboard.writeText(link)).then(
    () => setNote(t("Copied. This link controls the class, so do not show it.")),
    () => setNote(t("This browser does not let the page copy. The first page of this server lists the classes that you have made here.")),
  );
  const remove = (): void => {
    if (!confirm(t("Delete the class {code} from the server, with its names and its ledger? That cannot be undone.", { code: room?.code ?? "" }))) return;
    ask<Room>("api/room", { kind: "delete" }).then(({ code }) => {
      forgetOwnClass(code);
      location.replace(firstPage);
    }, fail);
  };
  return (
    <div className="small">
      <p className="problem-buttons">
        <button type="button" onClick={copy}>
          {t("Copy the wall's secret link")}
        </button>
        <button type="button" onClick={remove}>
          {t("Delete the class")}
        </button>
      </p>
      <p role="status" className="soft">
        {note || (room && rich("The server keeps it until {date}. Each visit renews that.", { date: timeOf(room.expires * 1000, { dateStyle: "long" }) }))}
      </p>
    </div>
  );
}

const silence = { what: t("The server does not answer"), advice: t("The wall tries again. The class goes on where it was, and the phones come back by themselves.") };

/** Says why the wall gets no answer. */
export function ServerSilence(): ReactNode {
  const [refusal, setRefusal] = useState<Failure | null>(null);
  useEffect(() => {
    const look = (): void => void ask("api/class").catch((error: unknown) => setRefusal(error instanceof ProgramError && [403, 503].includes(error.status ?? 0) ? error.failure : null));
    look();
    const timer = setInterval(look, 3000);
    return () => clearInterval(timer);
  }, []);
  return (
    <Problem failure={refusal ?? silence}>
      {refusal && (
        <a className="button" href={firstPage}>
          {t("To the first page")}
        </a>
      )}
    </Problem>
  );
}
