// SPDX-License-Identifier: Apache-2.0
import { useState, type ReactNode } from "react";
import { shortened } from "../chain/owners";
import { counted } from "../texts";
import { amountText } from "../moment";
import { useUnit } from "../unit";
import { linkToPayment, type Selection } from "./selection";
import { bytesText } from "./texts";
import type { Pool } from "./watch";

const step = 20;

/** The pool, with those first that a miner takes first. */
export function WaitingPayments({ pool, selection }: { pool: Pool; selection: Selection }): ReactNode {
  const [longest, setLongest] = useState(step);
  const { count, bytes, payments } = pool;
  const hasFees = !useUnit().isOwnUnit;
  return (
    <section className="card waiting-payments">
      <h2>
        {count === 0 ? "No payment waits for a block" : `${counted(count, "payment")} ${count === 1 ? "waits" : "wait"} for a block`}
      </h2>
      {payments === null && (
        <p className="soft">
          These are too many to list here ({bytesText(bytes)}). <code>bezant rpc getrawmempool</code> lists them.
        </p>
      )}
      {payments !== null && count > 0 && (
        <table>
          <thead>
            <tr>
              <th>payment</th>
              <th>size</th>
              {hasFees && <th>fee, BZT</th>}
              {hasFees && <th>BZT a kB</th>}
            </tr>
          </thead>
          <tbody>
            {payments.slice(0, longest).map(({ id, fee, bytes: size }) => (
              <tr key={id}>
                <td>
                  <a
                    href={linkToPayment(id, null)}
                    title={id}
                    aria-current={selection?.kind === "payment" && selection.id === id ? "true" : undefined}
                  >
                    <code>{shortened(id)}</code>
                  </a>
                </td>
                <td>{bytesText(size)}</td>
                {hasFees && <td>{amountText(fee)}</td>}
                {hasFees && <td>{amountText(Math.round((fee * 10) / size) * 100)}</td>}
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {payments !== null && count > longest && (
        <button type="button" onClick={() => setLongest(longest + 10 * step)}>
          Show more
        </button>
      )}
    </section>
  );
}
