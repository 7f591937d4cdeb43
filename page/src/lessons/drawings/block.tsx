// SPDX-License-Identifier: Apache-2.0
// A block looks the same in every step: a frame with its height, its miner, its payments and its hash.
import type { ReactNode } from "react";
import type { ParticipantNumber } from "#messages/run";
import { t } from "../../language/language";
import { Face } from "./face";
import { Thing } from "./things";

/** The beginning of a hash. */
export function Hash({ hash, look = "", digits = 10 }: { hash: string; look?: string; digits?: number }): ReactNode {
  return (
    <code className={`short-hash ${look}`} translate="no">
      {`${hash.slice(0, digits)}…`}
    </code>
  );
}

export interface BlockProps {
  height: number;
  miner?: ParticipantNumber | null;
  /** A block that is still mined, does not fit, or no longer counts is dashed. */
  state?: "open" | "refused" | "stale";
  children?: ReactNode;
}

export function BlockCard({ height, miner, state, children }: BlockProps): ReactNode {
  return (
    <div className={`block-card ${state ?? "found"}`}>
      <p className="block-head">
        <b>{height}</b>
        {state === "open" ? <Thing name="pick" /> : typeof miner === "number" && <Face who={miner} mood={state ? "sad" : "calm"} />}
      </p>
      {children}
    </div>
  );
}

export function BlockHashes({ previous, hash }: { previous: ReactNode; hash: ReactNode }): ReactNode {
  return (
    <div className="block-hashes">
      <p>
        <span>{t("previous")}</span> {previous}
      </p>
      <p>
        <span>{t("hash")}</span> {hash}
      </p>
    </div>
  );
}
