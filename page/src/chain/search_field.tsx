// SPDX-License-Identifier: Apache-2.0
import { type ReactNode, useState } from "react";
import type { BlockNumber } from "#messages/run";
import type { ViewProps } from "../view";
import { search } from "./search";

interface Props extends ViewProps {
  isMain: (block: BlockNumber) => boolean;
}

/** Finds as one types. Enter takes the first result. */
export function SearchField({ run, names, select, isMain }: Props): ReactNode {
  const [text, setText] = useState("");
  const found = search(run, names, text, isMain);
  const take = (index: number): void => {
    if (index >= found.length) return;
    select(found[index].what);
    setText("");
  };
  return (
    <form
      className="finder"
      role="search"
      onSubmit={(event) => {
        event.preventDefault();
        take(0);
      }}
    >
      <input
        type="search"
        value={text}
        onChange={(event) => setText(event.target.value)}
        aria-label="Search the chain"
        placeholder="Find a height, hash, payment or name"
        autoComplete="off"
        spellCheck={false}
      />
      <div role="status" className="finder-results">
        {text.trim() !== "" && found.length === 0 && (
          <p>Nothing found for “{text.trim()}”. Try a height such as 2, a name, or four digits of a hash.</p>
        )}
        {found.map(({ title }, index) => (
          <button key={index} type="button" onClick={() => take(index)}>
            {title}
          </button>
        ))}
      </div>
    </form>
  );
}
