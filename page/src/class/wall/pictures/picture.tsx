// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import { t } from "../../../language/language";
import { ignoreRepeatedClick } from "../../../single_click";
import { hintOf, hints } from "../facts/hints";
import { BankPicture } from "./bank";
import { CheatsPicture } from "./cheats";
import { CutPicture } from "./cut";
import { EndingPicture } from "./ending";
import { MiningPicture } from "./mining";
import type { PictureProps } from "./parts";
import "./pictures.css";
import { RacePicture } from "./race";
import { SpreadPicture } from "./spread";

/** One for each task, and one for the end. */
const pictures = [BankPicture, SpreadPicture, MiningPicture, CheatsPicture, CutPicture, RacePicture, EndingPicture];

/** The picture of the task, and a hint if nothing happens. `since` is as for `hintOf`. */
export function TaskPicture(props: PictureProps & { since: number }): ReactNode {
  const Picture = pictures[props.wall.state.task - 1];
  const hint = hintOf(props, props.wall, props.since);
  return (
    <section className="card wall-picture" aria-label={t("Picture of the task")} onClickCapture={ignoreRepeatedClick}>
      <Picture {...props} />
      <p className="wall-hint" role="status">
        {hint && hints[hint]}
      </p>
    </section>
  );
}
