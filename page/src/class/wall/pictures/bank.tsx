// SPDX-License-Identifier: Apache-2.0
import { useState, type ReactNode } from "react";
import { numberText, t } from "../../../language/language";
import { rich } from "../../../language/rich";
import { amountText } from "../../../moment";
import { hasTwoReadings, plainNumber, readAmount } from "../../../texts";
import { Field } from "../fields";
import { Crowd, Figure, type PictureProps, type Tile } from "./parts";

const paymentsShown = 3;

/** Also reads "1,000.00", as the English page writes it. Gives NaN, which the program refuses, for a text that is no amount. */
function amountOf(typed: string): number {
  const text = plainNumber(typed);
  if (/^0+([.,]0*)?$/.test(text)) return 0;
  return readAmount(/^\d+(,\d{3})+\.\d*$/.test(text) ? text.replace(/,/g, "") : text) ?? NaN;
}

/** What fits a tile: "11.25", "120", "1M". It avoids "1.125", which is over a thousand in some languages. */
function roughAmount(amount: number): string {
  const [long, short] = [4, 3].map((digits) => numberText(amount / 1e8, { notation: "compact", useGrouping: false, maximumSignificantDigits: digits }));
  return /[.,]\d{3}/.test(long) ? short : long;
}

function TwoReadings({ typed }: { typed: string }): ReactNode {
  return (
    <span role="alert" className="impossible">
      {t("“{typed}” can mean two amounts. Type {large} or {small}.", { typed, large: typed.replace(/[.,]/, ""), small: `${typed}0` })}
    </span>
  );
}

/** The first task: the teacher keeps the only list, and can change it. */
export function BankPicture(props: PictureProps): ReactNode {
  const { wall, command } = props;
  const { students, bankPayments } = wall.state;
  const [chosen, choose] = useState("");
  const [typed, setTyped] = useState("");
  const setBalance = (student: string, text: string): void => {
    setTyped(text);
    if (!hasTwoReadings(text)) command({ kind: "balance", student, amount: amountOf(text) });
  };
  const customers = students.filter(({ isRemoved }) => !isRemoved);
  const customer = customers.find(({ key }) => key === chosen) ?? customers.at(0);
  const newest = bankPayments.at(-1);
  const tileOf = (who: number): Tile => {
    const look = students[who].isFrozen ? "refused full" : who === newest?.from || who === newest?.to ? "payment full" : "";
    return { look: students[who] === customer ? `${look} chosen` : look, value: roughAmount(students[who].atBank) };
  };
  return (
    <Figure
      title={t("The bank's list: {amount} BZT in all", { amount: amountText(customers.reduce((sum, { atBank }) => sum + atBank, 0)) })}
      note={hasTwoReadings(typed) ? <TwoReadings typed={plainNumber(typed)} /> : t("The teacher is the bank, and can change anything. No customer can stop that.")}
    >
      <div className="bank">
        <Crowd {...props} tileOf={tileOf} choose={(who) => choose(students[who].key)} />
        <div className="desk">
          <select aria-label={t("Customer")} translate="no" value={customer?.key} onChange={(event) => choose(event.target.value)}>
            {customers.map(({ key, name }) => (
              <option key={key} value={key}>
                {name}
              </option>
            ))}
          </select>
          {customer && (
            <p key={customer.key} className="customer">
              <Field
                label={t("Balance of {name}", { name: customer.name })}
                value={amountText(customer.atBank).replace(/\.\d{3}$/, "$&0")}
                size={6}
                commit={(text) => setBalance(customer.key, text.trim())}
              />
              <label>
                <input
                  type="checkbox"
                  aria-label={t("frozen: {name}", { name: customer.name })}
                  checked={customer.isFrozen}
                  onChange={() => command({ kind: "freeze", student: customer.key, isOn: !customer.isFrozen })}
                />{" "}
                {t("frozen")}
              </label>
            </p>
          )}
          <ul aria-label={t("The newest payments")}>
            {bankPayments.slice(-paymentsShown).reverse().map(({ from, to, amount }, index) => (
              <li key={index}>
                {rich("{payer} pays {payee} <b>{amount}</b>", { payer: <bdi>{students[from].name}</bdi>, payee: <bdi>{students[to].name}</bdi>, amount: amountText(amount) })}
              </li>
            ))}
          </ul>
          <button type="button" disabled={!newest} onClick={() => command({ kind: "undo" })}>
            {t("Undo the newest")}
          </button>
        </div>
      </div>
    </Figure>
  );
}
