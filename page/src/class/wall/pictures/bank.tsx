// SPDX-License-Identifier: Apache-2.0
import { useState, type ReactNode } from "react";
import { amountText } from "../../../moment";
import { readAmount } from "../../../texts";
import { Field } from "../fields";
import { Crowd, Figure, type PictureProps, type Tile } from "./parts";

const paymentsShown = 3;

const amountOf = (text: string): number => (/^\s*0+([.,]0*)?\s*$/.test(text) ? 0 : (readAmount(text.replace(/,(?=\d{3}[,.])/g, "")) ?? NaN));

/** What fits a tile: "11.25", "120", "1M". */
const roughAmount = (amount: number): string => (amount / 1e8).toLocaleString("en", { notation: "compact", maximumSignificantDigits: 4 });

/** The first task: the teacher keeps the only list, and can change it. */
export function BankPicture(props: PictureProps): ReactNode {
  const { wall, command } = props;
  const { students, bankPayments } = wall.state;
  const [chosen, choose] = useState("");
  const customers = students.filter(({ isRemoved }) => !isRemoved);
  const customer = customers.find(({ key }) => key === chosen) ?? customers.at(0);
  const newest = bankPayments.at(-1);
  const tileOf = (who: number): Tile => {
    const look = students[who].isFrozen ? "refused full" : who === newest?.from || who === newest?.to ? "payment full" : "";
    return { look: students[who] === customer ? `${look} chosen` : look, value: roughAmount(students[who].atBank) };
  };
  return (
    <Figure
      title={`The bank's list: ${amountText(customers.reduce((sum, { atBank }) => sum + atBank, 0))} BZT in all`}
      note="The teacher is the bank, and can change anything. No customer can stop that."
    >
      <div className="bank">
        <Crowd {...props} tileOf={tileOf} choose={(who) => choose(students[who].key)} />
        <div className="desk">
          <select aria-label="Customer" translate="no" value={customer?.key} onChange={(event) => choose(event.target.value)}>
            {customers.map(({ key, name }) => (
              <option key={key} value={key}>
                {name}
              </option>
            ))}
          </select>
          {customer && (
            <p key={customer.key} className="customer">
              <Field
                label={`Balance of ${customer.name}`}
                value={amountText(customer.atBank)}
                size={6}
                commit={(text) => command({ kind: "balance", student: customer.key, amount: amountOf(text) })}
              />
              <label>
                <input
                  type="checkbox"
                  aria-label={`frozen: ${customer.name}`}
                  checked={customer.isFrozen}
                  onChange={() => command({ kind: "freeze", student: customer.key, isOn: !customer.isFrozen })}
                />{" "}
                frozen
              </label>
            </p>
          )}
          <ul aria-label="The newest payments">
            {bankPayments.slice(-paymentsShown).reverse().map(({ from, to, amount }, index) => (
              <li key={index}>
                <bdi>{students[from].name}</bdi> pays <bdi>{students[to].name}</bdi> <b>{amountText(amount)}</b>
              </li>
            ))}
          </ul>
          <button type="button" disabled={!newest} onClick={() => command({ kind: "undo" })}>
            Undo the newest
          </button>
        </div>
      </div>
    </Figure>
  );
}
