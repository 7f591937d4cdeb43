// SPDX-License-Identifier: Apache-2.0
// Failures as a student reads them.
import type { Failure } from "#messages/run";
import { t } from "../language/language";
import { translated } from "../language/say";
import { sentence } from "../texts";

const refusal: Failure = { what: t("The simulator cannot run this step."), advice: t("Try again, or skip the step.") };

/** Replaces a failure without phrases. The simulator wrote that for the laboratory, about settings that a student never sees. */
export const forStudent = (failure: Failure): Failure => (failure.phrases?.length ? failure : refusal);

export function failureText(failure: Failure): string {
  const { what, advice } = translated(forStudent(failure));
  return `${sentence(what)} ${sentence(advice)}`;
}
