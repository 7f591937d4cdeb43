// SPDX-License-Identifier: Apache-2.0
// Part 7: the student tries to take a payment back with a chain of their own, and sees the odds.
import { t } from "../../language/language";
import { attack } from "../race/attack";
import { majority, wait } from "../race/hundred";
import { rewrite } from "../race/rewrite";
import type { Part } from "../step";

export const takingBack: Part = { title: t("Take it back"), steps: [rewrite, attack, wait, majority] };
