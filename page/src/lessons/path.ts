// SPDX-License-Identifier: Apache-2.0
// The steps in their order.
import { bank } from "./parts/bank";
import { cut } from "./parts/cut";
import { hashes } from "./parts/hashes";
import { mining } from "./parts/mining";
import { paying } from "./parts/paying";
import { signers } from "./parts/signers";
import { takingBack } from "./parts/taking_back";
import { twice } from "./parts/twice";
import type { Part, Step } from "./step";

export const parts: Part[] = [bank, hashes, paying, twice, mining, cut, takingBack, signers];
export const steps: Step[] = parts.flatMap((part) => part.steps);

export const stepNamed = (name: string): Step | undefined => steps.find((step) => step.name === name);
export const partOf = (name: string): Part | undefined => parts.find((part) => part.steps.some((step) => step.name === name));

const places = ["start", ...steps.map(({ name }) => name), "end", "report"];

/** The name of the next place, or of the one before. The opening is "start", and so is any name that no place has. */
export function placeAfter(name: string, direction: 1 | -1): string {
  return places[Math.max(0, Math.min(places.length - 1, Math.max(0, places.indexOf(name)) + direction))];
}
