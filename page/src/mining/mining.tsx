// SPDX-License-Identifier: Apache-2.0
// One miner at the moment that is shown: its block, the target, and its attempts. The visitor can try nonces too.
import { type ReactNode, useState } from "react";
import type { ParticipantNumber } from "#messages/run";
import { useCalculation } from "../calculation";
import { useTime } from "../clock";
import { participantNumber } from "../numbers";
import { counted, sentence, shareText } from "../texts";
import type { ViewProps } from "../view";
import { AttemptRow, Digits } from "./attempts";
import "./mining.css";
import { attemptsOf, attemptsOn, type Search, searchesIn, searchesOf } from "./searches";

const shownAttempts = 4;
const shownSearches = 8;
const largestNonce = 2 ** 32 - 1;

type Props = ViewProps & { who: ParticipantNumber; time: number };

export function Mining(props: ViewProps): ReactNode {
  const { run, moment, selection, select, restart } = props;
  const time = useTime(moment.at);
  const who = selection?.kind === "participant" ? selection.number : participantNumber(0);
  if (!run.world.isSearched) {
    return (
      <section className="card message">
        <h2>In this run nobody tries nonces</h2>
        <p>
          {run.world.signers > 0
            ? "A block is final when more than two thirds of the signers have signed it. In the classroom, miners search."
            : "To save time, the simulator draws when each miner would find a block. In the classroom they really search."}
        </p>
        <button type="button" onClick={() => restart({ scenario: "classroom", settings: [], actions: [] })}>
          Run the classroom
        </button>
      </section>
    );
  }
  const searches = searchesOf(run, who, time);
  const search = searches.at(-1);
  const miner = (
    <select aria-label="Miner" value={who} onChange={({ target }) => select({ kind: "participant", number: participantNumber(Number(target.value)) })}>
      {run.world.participants.map(({ name }, number) => (
        <option key={number} value={number} translate="no">
          {name}
        </option>
      ))}
    </select>
  );
  return (
    <div className="workshop">
      <section className="card" aria-label="Attempts">
        <p className="miner">
          {miner} {search ? searchText({ ...props, who, time }, search) : "has not mined yet."}
        </p>
        {search ? <Attempts {...props} who={who} time={time} search={search} /> : <FirstSearch {...props} who={who} time={time} />}
      </section>
      {search && <Searches {...props} who={who} time={time} searches={searches} />}
    </div>
  );
}

function searchText({ run, names, time }: Props, search: Search): string {
  const attempts = counted(attemptsOf(run, search, time), "attempt");
  if (time < search.end) return `mines on block ${names[search.previous]}: ${attempts} so far.`;
  if (search.block !== null) return `found block ${names[search.block]} after ${attempts}.`;
  return `stopped mining on block ${names[search.previous]} after ${attempts}.`;
}

function FirstSearch({ run, who, seek }: Props): ReactNode {
  const first = searchesIn(run)[who].at(0);
  if (!first) return <p className="soft">It has {shareText(run.world.participants[who].hashShare)} of the hash rate.</p>;
  return (
    <button type="button" className="primary" onClick={() => seek(Math.min(first.from + 0.05, (first.from + first.end) / 2))}>
      Go to its first attempts
    </button>
  );
}

function Attempts({ run, names, time, search }: Props & { search: Search }): ReactNode {
  const { header } = search;
  const made = attemptsOf(run, search, time);
  const count = Math.min(shownAttempts, made);
  const { answer, failure } = useCalculation(run, "attempts", { header, first: made - count, count });
  const [text, setText] = useState("0");
  const nonce = /^\d+$/.test(text) && Number(text) <= largestNonce ? Number(text) : null;
  const own = useCalculation(run, "attempts", nonce === null ? null : { header, first: nonce, count: 1 });
  if (failure) return <p role="alert">{`${sentence(failure.what)} ${sentence(failure.advice)}`}</p>;
  if (!answer) return null;
  return (
    <>
      <table className="attempts">
        <thead>
          <tr>
            <th scope="col">nonce</th>
            <th scope="col">hash of the header</th>
            <td />
          </tr>
        </thead>
        <tbody>
          {Array.from({ length: shownAttempts }, (_, row) => (
            <AttemptRow key={row} attempt={answer.attempts.at(row)} />
          ))}
          <tr className="target">
            <th scope="row">target</th>
            <td>
              <Digits hash={answer.target} />
            </td>
            <td>at most</td>
          </tr>
          <AttemptRow attempt={own.answer?.attempts.at(0)}>
            <input aria-label="Your nonce" aria-invalid={nonce === null} inputMode="numeric" value={text} onChange={({ target }) => setText(target.value.replace(/[,\s]/g, ""))} />
          </AttemptRow>
        </tbody>
      </table>
      <p className="own-nonce">
        <button type="button" onClick={() => setText(`${((nonce ?? -1) + 1) % (largestNonce + 1)}`)}>
          Try the next nonce
        </button>
        <span className={nonce === null ? "impossible small" : "soft small"}>
          {nonce === null
            ? "Enter a whole number up to 4,294,967,295."
            : `1 in ${answer.hashesPerBlock.toLocaleString("en", { maximumSignificantDigits: 3 })} gives a block.`}
        </span>
      </p>
      <h3>The rest of the header stays the same</h3>
      <dl className="values header-values">
        <dt>previous</dt>
        <dd title={`block ${names[search.previous]}`}>
          <Digits hash={run.blocks[search.previous].hash} />
        </dd>
        <dt>merkle root</dt>
        <dd>
          <Digits hash={answer.merkleRoot} />
        </dd>
        <dt>time</dt>
        <dd>{new Date(answer.time * 1000).toISOString().slice(0, 19).replace("T", " ")}</dd>
      </dl>
      <p className="soft small">The merkle root is a hash of the miner's reward and its payments, so each miner has a header of its own.</p>
    </>
  );
}

function Searches({ run, names, who, time, searches, seek }: Props & { searches: Search[] }): ReactNode {
  const { name, hashShare } = run.world.participants[who];
  const { previous } = searches[searches.length - 1];
  const rate = (hashShare * run.world.hashRate).toLocaleString("en", { maximumSignificantDigits: 3 });
  return (
    <section className="card">
      <h2>
        {name} makes {rate} attempts a second
      </h2>
      <p>
        That is {shareText(hashShare)} of the hash rate. On block {names[previous]}, all miners together have made{" "}
        {counted(attemptsOn(run, previous, time), "attempt")}.
      </p>
      <table className="searches">
        <thead>
          <tr>
            <th scope="col">last searches</th>
            <th scope="col">attempts</th>
            <th scope="col">result</th>
          </tr>
        </thead>
        <tbody>
          {searches.slice(-shownSearches).reverse().map((search) => (
            <tr key={search.from}>
              <td>
                <button type="button" className="plain link" onClick={() => seek(Math.min(time, search.end))}>
                  on block {names[search.previous]}
                </button>
              </td>
              <td>{attemptsOf(run, search, time).toLocaleString("en")}</td>
              <td>{time < search.end ? "goes on" : search.block === null ? "nothing" : `block ${names[search.block]}`}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
