// SPDX-License-Identifier: Apache-2.0
import type { MouseEvent } from "react";

/** For `onClickCapture`: a double click on a button inside the element counts once, also if another button takes its place. */
export function ignoreRepeatedClick(event: MouseEvent): void {
  if (event.detail < 2 || !(event.target instanceof Element) || !event.target.closest("button")) return;
  event.preventDefault();
  event.stopPropagation();
}
