// SPDX-License-Identifier: Apache-2.0
// Part 7: the student tries to take a payment back with a secret chain, sees the odds, and wins with a majority.
import { t } from "../../language/language";
import { attack, majority } from "../race/attack";
import { rewrite } from "../race/rewrite";
import { wait } from "../race/wait";
import type { Part } from "../step";

export const takingBack: Part = { title: t("Take it back"), steps: [rewrite, attack, wait, majority] };
