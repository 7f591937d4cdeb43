// SPDX-License-Identifier: Apache-2.0
// The page on the wall of a class, with the teacher's controls.
import "../../style.css";
import "../../page.css";
import { useSyncExternalStore, type ReactNode } from "react";
import { Problem } from "../../problem";
import { openRoot } from "../../root";
import { isOnServer, ServerSilence, takeSecret } from "../rooms/wall";
import { Lesson } from "./lesson";
import { Lobby } from "./lobby";
import { Watch } from "./watch";
import "./wall.css";

const silence = {
  what: "The teacher's program does not answer",
  advice: "Start “bezant class” again, in the same folder. The class goes on where it was, and the phones come back by themselves.",
};

function WallPage({ watch }: { watch: Watch }): ReactNode {
  const { wall, shown, isSilent, failure } = useSyncExternalStore(watch.subscribe, watch.state);
  return (
    <>
      {wall?.state.owners === 0 && <Lobby wall={wall} command={watch.command} />}
      {wall && shown && <Lesson wall={wall} command={watch.command} {...shown} />}
      {isSilent && (isOnServer ? <ServerSilence /> : <Problem failure={silence}>{null}</Problem>)}
      {failure && !isSilent && (
        <Problem failure={failure}>
          <button type="button" onClick={watch.forgetFailure}>
            Close
          </button>
        </Problem>
      )}
    </>
  );
}

const show = openRoot();
takeSecret();
const watch = new Watch();
void watch.follow();
show(<WallPage watch={watch} />);
