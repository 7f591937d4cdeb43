// SPDX-License-Identifier: Apache-2.0
import { useEffect, useState } from "react";
import { askNode, NodeError } from "./node";

interface Answered<Answer> {
  answer: Answer | null;
  problem: NodeError | null;
}

/** The node's answer to this path. Asks again when the tip changes, and keeps the last answer until then. */
export function useAnswer<Answer>(path: string, tip: string): Answered<Answer> {
  const [found, setFound] = useState<Answered<Answer> & { path: string }>({ path, answer: null, problem: null });
  useEffect(() => {
    let isWanted = true;
    const take = (answer: Answer | null, problem: NodeError | null): void => {
      if (isWanted) setFound({ path, answer, problem });
    };
    askNode<Answer>(path).then(
      (answer) => take(answer, null),
      (error: unknown) => take(null, error instanceof NodeError ? error : new NodeError(0, String(error))),
    );
    return () => {
      isWanted = false;
    };
  }, [path, tip]);
  return found.path === path ? found : { answer: null, problem: null };
}
