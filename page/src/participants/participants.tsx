// SPDX-License-Identifier: Apache-2.0
import { useMemo, type ReactNode } from "react";
import { shortAmount } from "../amounts";
import { balancesAt, isAncestor } from "../moment";
import { looksAt } from "../network/looks";
import { blockNumber } from "../numbers";
import type { ViewProps } from "../view";
import { Summary } from "./summary";
import "./participants.css";

const mostRows = 200;

/** All participants at this moment. The table says the same as the picture. */
export function Participants(props: ViewProps): ReactNode {
  return props.run.world.participants.length > mostRows ? <Summary {...props} /> : <Table {...props} />;
}

function Table({ run, moment, names, select }: ViewProps): ReactNode {
  const { looks } = looksAt(run, moment, names);
  const tips = moment.tips.join();
  // Participants with the same tip have the same ledger.
  const ledgers = useMemo(() => {
    const different = new Set(tips.split(",").map(Number).map(blockNumber));
    return new Map(Array.from(different, (tip) => [tip, balancesAt(run, tip)]));
  }, [run, tips]);
  const highest = Array.from(ledgers.keys()).reduce((one, other) => (run.blocks[other].height > run.blocks[one].height ? other : one));
  const isFork = Array.from(ledgers.keys()).some((tip) => !isAncestor(run.blocks, tip, highest));
  return (
    <section className="card participants">
      <table>
        {isFork ? <caption>Each balance is of its own branch, so they need not add up.</caption> : <caption className="unseen">Participants</caption>}
        <thead>
          <tr>
            <th scope="col">participant</th>
            <th scope="col">BZT</th>
            <th scope="col">newest block</th>
            <th scope="col" title="Payments that it knows, and that are in no block of its chain yet">
              payments waiting
            </th>
          </tr>
        </thead>
        <tbody>
          {run.world.participants.map(({ name, isAttacker }, who) => (
            <tr key={who} onClick={() => select({ kind: "participant", number: who })}>
              <td>
                <button type="button" className="plain">
                  <i className={`mark ${looks[who]}`} />
                  <bdi>{name}</bdi>
                  {isAttacker && <span className="attacker"> attacker</span>}
                  {who < run.world.signers && <span className="soft small"> signer</span>}
                  {who === run.world.victim && <span className="soft small"> victim</span>}
                </button>
              </td>
              <td>{shortAmount(ledgers.get(moment.tips[who])?.get(who) ?? 0)}</td>
              <td>{looks[who] === "stopped" ? "stopped" : names[moment.tips[who]]}</td>
              <td>{moment.pools[who].size}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
