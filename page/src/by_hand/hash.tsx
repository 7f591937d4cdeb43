// SPDX-License-Identifier: Apache-2.0
// The visitor types, and sees the hash change.
import { type ReactNode, useState } from "react";
import { useCalculation } from "../calculation";
import { sentence } from "../texts";
import type { ViewProps } from "../view";
import "./by_hand.css";

export function HashView({ run }: ViewProps): ReactNode {
  const [text, setText] = useState("A pays B 1 BZT");
  const { answer, failure } = useCalculation(run, "hash", { text: text.replace(/\p{Cs}/gu, "\ufffd") });
  const [[before, hash], setHashes] = useState(["", ""]);
  if (answer && answer.hash !== hash) setHashes([hash, answer.hash]);
  const isChanged = (digit: string, index: number): boolean => before !== "" && digit !== before[index];
  const digits = Array.from(hash, (digit, index) => (isChanged(digit, index) ? <mark key={index}>{digit}</mark> : digit));
  return (
    <section className="card by-hand">
      <label>
        Type any text
        <textarea rows={2} value={text} spellCheck={false} onChange={({ target }) => setText(target.value)} />
      </label>
      {failure ? (
        <p role="alert" className="impossible">{`${sentence(failure.what)} ${sentence(failure.advice)}`}</p>
      ) : (
        <>
          <h3>Its hash (SHA-256)</h3>
          <output className="whole-hash" translate="no">
            <span>{digits.slice(0, 32)}</span>
            <span>{digits.slice(32)}</span>
          </output>
          <p>{before === "" ? "Change one letter." : `Your last change altered ${Array.from(hash).filter(isChanged).length} of the 64 digits.`}</p>
        </>
      )}
      <p className="soft small">
        Bezant's own code calculates it, and <code>sha256sum</code> gives the same. A block's hash is this function, applied
        twice to its header, and written from the last byte to the first.
      </p>
    </section>
  );
}
