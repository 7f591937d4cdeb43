// SPDX-License-Identifier: Apache-2.0
// What a node serves about its own ledger. It needs nothing of the simulation.
import { useEffect, useRef, useState, useSyncExternalStore, type ReactNode } from "react";
import type { NodeStart } from "#messages/run";
import { Boundary } from "../boundary";
import { Logo, ThemeSwitch } from "../header";
import { OwnUnit } from "../unit";
import "../chain/chain.css";
import "../page.css";
import { AddressDetails } from "./address_details";
import { BlockDetails } from "./block_details";
import "./explorer.css";
import { NewestBlocks } from "./newest_blocks";
import { lacksPeers } from "./node";
import { PaymentDetails } from "./payment_details";
import type { Selection } from "./selection";
import { SearchField } from "./search_field";
import { Summary } from "./summary";
import { useSelection } from "./use_selection";
import { WaitingPayments } from "./waiting_payments";
import { Watch, type NodeState, type Watched } from "./watch";

export function Explorer({ start }: { start: NodeStart }): ReactNode {
  const [watch] = useState(() => new Watch());
  const watched = useSyncExternalStore(watch.subscribe, watch.current);
  const selection = useSelection();
  const { state } = watched;
  useEffect(() => {
    document.title = `${start.network} · Bezant`;
  }, [start.network]);
  return (
    <div className="frame">
      <header className="header node-header">
        <h1>
          <Logo /> Bezant
        </h1>
        <p className="scenario">network {state?.chain.title ?? start.network}</p>
        <Standing {...watched} />
        <div className="tools">
          <ThemeSwitch />
        </div>
      </header>
      <main className="stage">
        <div className="view">
          {state ? (
            <OwnUnit.Provider value={state.chain.unit ?? ""}>
              <div className="explorer node">
                <div className="node-side chain-side">
                  <Boundary name="The search">
                    <SearchField state={state} />
                  </Boundary>
                  <Chosen start={start} state={state} selection={selection} />
                </div>
                <div className="node-ledger">
                  <Boundary name="The newest blocks">
                    <NewestBlocks state={state} selection={selection} showMore={watch.showMore} />
                  </Boundary>
                  <Boundary name="The waiting payments">
                    <WaitingPayments pool={state.pool} selection={selection} />
                  </Boundary>
                </div>
              </div>
            </OwnUnit.Provider>
          ) : (
            <p className="soft">{watched.isSilent ? "The node does not answer." : "The node is asked …"}</p>
          )}
        </div>
      </main>
    </div>
  );
}

/** Height, and whether more can be expected soon. */
function Standing({ state, isSilent }: Watched): ReactNode {
  if (!state) return null;
  const { blocks, headers } = state.chain;
  const notes = {
    up_to_date: state.chain.conditions.some(({ problem }) => problem) ? "the node has a warning" : "",
    catching_up: state.chain.signers ? "catching up" : `catching up: ${Math.floor((100 * blocks) / headers)} %`,
    alone: lacksPeers(state.chain) ? "no peer" : "",
    old_tip: "no new blocks",
    clock_differs: "a clock is wrong",
    stopped: "signing has stopped",
  };
  return (
    <>
      <p className="chip">height {blocks.toLocaleString("en")}</p>
      <p role="status" className={isSilent ? "standing is-silent" : "standing"}>
        {isSilent && "The node does not answer. Is it still running?"}
        {!isSilent && notes[state.chain.state]}
      </p>
    </>
  );
}

/** The details of what the address names. Follows a link with the keyboard's focus, and scrolls there if need be. */
function Chosen({ start, state, selection }: { start: NodeStart; state: NodeState; selection: Selection }): ReactNode {
  const details = useRef<HTMLDivElement>(null);
  const shown = useRef(selection);
  useEffect(() => {
    if (shown.current !== selection) details.current?.focus();
    shown.current = selection;
  }, [selection]);
  return (
    <div className="picked" ref={details} tabIndex={-1}>
      {selection !== null && (
        <a className="button back" href="#">
          Back to the node
        </a>
      )}
      <Boundary name="The details" shows={selection}>
        {selection === null && <Summary start={start} state={state} />}
        {selection?.kind === "block" && <BlockDetails key={selection.hash} state={state} hash={selection.hash} />}
        {selection?.kind === "payment" && <PaymentDetails key={selection.id} state={state} {...selection} />}
        {selection?.kind === "address" && <AddressDetails key={selection.address} state={state} {...selection} />}
      </Boundary>
    </div>
  );
}
