// SPDX-License-Identifier: Apache-2.0
// The unit of the network that a wallet or an explorer shows.
import { createContext, useContext } from "react";

/** The name of a club's own unit, such as "Pawn"; empty on a network of BZT. */
export const OwnUnit = createContext("");

export interface Unit {
  unit: string;
  /** A club's own money has two decimals and no fees, and each wallet has one lasting address. */
  isOwnUnit: boolean;
}

export function useUnit(): Unit {
  const own = useContext(OwnUnit);
  return { unit: own || "BZT", isOwnUnit: own !== "" };
}
