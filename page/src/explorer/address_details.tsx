// SPDX-License-Identifier: Apache-2.0
import { useState, type ReactNode } from "react";
import { HistoryTable } from "../chain/history_table";
import { counted } from "../texts";
import { amountText, changeText } from "../moment";
import { useUnit } from "../unit";
import { useAnswer } from "./answer";
import { unitsOf, type History } from "./node";
import { linkToBlock, linkToPayment } from "./selection";
import { Refused } from "./refused";
import type { NodeState } from "./watch";

const step = 50;
/** The node gives no longer lists. */
const longestMax = 1000;

interface Props {
  state: NodeState;
  address: string;
}

/** Balance and history, which only a node with an index can tell. */
export function AddressDetails({ state, address }: Props): ReactNode {
  const { unit, isOwnUnit } = useUnit();
  const tip = state.chain.bestblockhash;
  const name = encodeURIComponent(address);
  const [longest, setLongest] = useState(step);
  const { answer: owner, problem } = useAnswer<{ balance: number; txcount: number }>(`address/${name}`, tip);
  const { answer: history } = useAnswer<History>(`addresshistory/${longest}/${name}`, tip);
  if (problem) return <Refused what="This address cannot be shown" problem={problem} />;
  if (!owner) return <p className="card soft">The node looks for the address …</p>;
  return (
    <>
      <section className="card">
        <h2>{amountText(unitsOf(owner.balance))} {unit}</h2>
        <p>belong to this address, after {counted(owner.txcount, "transaction")}.</p>
        <code className="long">{address}</code>
        {!isOwnUnit && <p className="soft">Its owner may have more: a wallet sends change to new addresses.</p>}
      </section>
      <section className="card chain-details" aria-label="History of the address">
        <h3>History, newest first</h3>
        {history && <Lines history={history} />}
        {history?.next !== undefined && longest < longestMax && (
          <button type="button" onClick={() => setLongest(Math.min(longestMax, longest * 4))}>
            Show more
          </button>
        )}
        {history?.next !== undefined && longest === longestMax && (
          <p className="soft">
            <code>bezant rpc getaddresshistory</code> gives the older ones.
          </p>
        )}
      </section>
    </>
  );
}

function Lines({ history }: { history: History }): ReactNode {
  if (history.transactions.length === 0) return <p>Nothing has been paid to this address.</p>;
  return (
    <HistoryTable>
      {history.transactions.map(({ txid, received, spent, balance, blockheight, blockhash }) => {
        const change = unitsOf(received) - unitsOf(spent);
        return (
          <tr key={txid}>
            <td>
              <a href={linkToBlock(blockhash)}>{blockheight.toLocaleString("en")}</a>
            </td>
            <td>
              <a href={linkToPayment(txid, blockhash)} title={txid}>
                {change < 0 ? "paid" : "received"}
              </a>
            </td>
            <td>{changeText(change)}</td>
            <td>{amountText(unitsOf(balance))}</td>
          </tr>
        );
      })}
    </HistoryTable>
  );
}
