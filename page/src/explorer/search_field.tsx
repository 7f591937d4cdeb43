// SPDX-License-Identifier: Apache-2.0
import { useState, type ReactNode } from "react";
import { sentence } from "../chain/texts";
import { askNode, NodeError } from "./node";
import { linkToAddress, linkToBlock, linkToPayment } from "./selection";

const advice = "Type a height such as 2, the hash of a block, the id of a payment, or an address.";

async function isBlock(hash: string): Promise<boolean> {
  try {
    await askNode(`headers/1/${hash}`);
    return true;
  } catch (error) {
    if (error instanceof NodeError && error.status === 404) return false;
    throw error;
  }
}

/** Gives the link to what the text names. Throws a NodeError if it names nothing. */
async function find(text: string): Promise<string> {
  if (/^\d{1,9}$/.test(text)) {
    const { blockhash } = await askNode<{ blockhash: string }>(`blockhashbyheight/${text}`);
    return linkToBlock(blockhash);
  }
  const hash = text.toLowerCase();
  if (/^[0-9a-f]{64}$/.test(hash)) return (await isBlock(hash)) ? linkToBlock(hash) : linkToPayment(hash, null);
  if (/^[a-z]+1[0-9a-z]{20,}$/.test(hash)) return linkToAddress(hash);
  throw new NodeError(404, advice);
}

export function SearchField(): ReactNode {
  const [text, setText] = useState("");
  const [problem, setProblem] = useState("");
  const search = async (): Promise<void> => {
    if (text.trim() === "") return;
    try {
      location.hash = await find(text.trim());
      setText("");
    } catch (error) {
      setProblem(error instanceof NodeError ? sentence(error.message) : String(error));
    }
  };
  return (
    <form
      className="finder"
      role="search"
      onSubmit={(event) => {
        event.preventDefault();
        void search();
      }}
    >
      <input
        type="search"
        value={text}
        onChange={(event) => {
          setText(event.target.value);
          setProblem("");
        }}
        aria-label="Search the ledger"
        placeholder="Find a height, hash, payment or address"
        autoComplete="off"
        spellCheck={false}
      />
      <div role="status" className="finder-results">
        {problem !== "" && <p>{problem}</p>}
      </div>
    </form>
  );
}
