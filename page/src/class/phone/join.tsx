// SPDX-License-Identifier: Apache-2.0
import { useState, type ReactNode } from "react";
import type { Failure } from "#messages/run";
import { t } from "../../language/language";
import { phrase } from "../../language/phrase";
import { failureText } from "../wording";
import { codeOf, type Visit } from "./visits";

const nameIsTaken = phrase("Somebody has this name already");

interface Props {
  visit: Visit;
  /** Whether the browser keeps the key. */
  isKept: boolean;
  denial?: Failure;
  isWaiting: boolean;
  join: (typed: { code: string; name: string }) => void;
}

export function Join(props: Props): ReactNode {
  const [code, setCode] = useState(props.visit.code);
  const [name, setName] = useState(props.visit.name);
  return (
    <form
      className="card"
      onSubmit={(event) => {
        event.preventDefault();
        props.join({ code: codeOf(code), name });
      }}
    >
      <h2>{t("Join the class")}</h2>
      <label className="field">
        <span>{t("your name")}</span>
        <input value={name} onChange={(event) => setName(event.target.value)} autoComplete="off" required />
      </label>
      <label className="field">
        <span>{t("code on the wall")}</span>
        <input value={code} onChange={(event) => setCode(event.target.value)} autoComplete="off" autoCapitalize="characters" spellCheck={false} required />
      </label>
      <button type="submit" className="primary">
        {t("Join")}
      </button>
      {props.denial && (
        <p role="alert" className="impossible">
          {failureText(props.denial)}
        </p>
      )}
      {props.denial?.phrases?.[0]?.id === nameIsTaken.id && props.visit.id === "" && (
        <p className="small">
          {t("Were you in this class at another address? Go to your old tab: it asks for the new address, and brings your key and name. If that tab is gone, so is your key: ask the teacher to rename your old seat, or take another name.")}
        </p>
      )}
      <p role="status" className="soft small">
        {props.isWaiting
          ? t("Your device calls the class. If this stays, check your network, and compare the address with the wall.")
          : t("Everybody sees your name. A nickname will do. Your browser has made a secret key, and sends it to nobody.")}
      </p>
      {!props.isKept && <p className="impossible small">{t("This browser keeps nothing. If you reload the page, you lose your key and your money.")}</p>}
    </form>
  );
}
