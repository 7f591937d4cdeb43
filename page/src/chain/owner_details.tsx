// SPDX-License-Identifier: Apache-2.0
import { type ReactNode, useMemo } from "react";
import type { Owner } from "#messages/run";
import { amountText, changeText } from "../moment";
import { genesis } from "../numbers";
import { HistoryTable } from "./history_table";
import { type Entry, historyOf, ownerName, payerAndPayee, partsOf } from "./owners";
import type { DetailsProps } from "./tree";

interface Props extends DetailsProps {
  owner: Owner;
}

const longestList = 200;

/** Balance and history, on the chain that ends with `tip`. */
export function OwnerDetails(props: Props): ReactNode {
  const { run, names, owner, tip, select } = props;
  const history = useMemo(() => historyOf(run, tip, owner).reverse(), [run, tip, owner]);
  const balance = history.length > 0 ? history[0].balance : 0;
  const isParticipant = typeof owner === "number";
  return (
    <>
      <section className="card">
        <h2>
          {ownerName(run.world, owner)} has {amountText(balance)} BZT
        </h2>
        <p>
          {isParticipant ? "So says its own chain" : "So says the chain that most participants follow"}, which ends with block {names[tip]}.
        </p>
        {!isParticipant && <code className="long">{owner}</code>}
      </section>
      <section className="card chain-details">
        <h3>History, newest first</h3>
        <HistoryTable>
          {history.slice(0, longestList).map((entry, index) => (
            <tr key={index}>
              <td>
                <button
                  type="button"
                  className="plain"
                  onClick={() => select({ kind: "block", number: entry.block })}
                >
                  {names[entry.block]}
                </button>
              </td>
              <td>
                <What {...props} entry={entry} />
              </td>
              <td>{changeText(entry.amount)}</td>
              <td>{amountText(entry.balance)}</td>
            </tr>
          ))}
        </HistoryTable>
        {history.length === 0 && <p>Nothing has been paid to this address on this chain.</p>}
        {history.length > longestList && <p>{history.length - longestList} older entries are not shown.</p>}
      </section>
    </>
  );
}

function What({ run, owner, entry, select }: Props & { entry: Entry }): ReactNode {
  const { payment } = entry;
  if (payment === undefined) return <>{entry.block === genesis ? "first coins" : "reward"}</>;
  const { from, to } = payerAndPayee(run.world, run.payments[payment]);
  const isPayer = partsOf(run.payments[payment]).payer === owner;
  return (
    <button type="button" className="plain" onClick={() => select({ kind: "payment", number: payment })}>
      {isPayer ? `to ${to}` : `from ${from}`}
    </button>
  );
}
