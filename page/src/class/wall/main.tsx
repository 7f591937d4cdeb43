// SPDX-License-Identifier: Apache-2.0
// The page on the wall of a class, with the teacher's controls.
import "../../style.css";
import "../../page.css";
import { useMemo, useState, useSyncExternalStore, type ReactNode } from "react";
import { t } from "../../language/language";
import { Problem } from "../../problem";
import { openRoot } from "../../root";
import { firstPage, isOnServer, ServerSilence, takeSecret } from "../rooms/wall";
import { ChooseAddress } from "./invitation";
import { Lesson } from "./lesson";
import { Lobby } from "./lobby";
import { Watch } from "./watch";
import "./wall.css";

const silence = {
  what: t("The teacher's program does not answer"),
  advice: t("Start “bezant class” again, in the same folder. The class goes on where it was, and the phones come back by themselves."),
};

function WallPage({ watch }: { watch: Watch }): ReactNode {
  const { wall: told, shown, isSilent, failure } = useSyncExternalStore(watch.subscribe, watch.state);
  const [chosen, choose] = useState("");
  const wall = useMemo(
    () => told && { ...told, addresses: isOnServer ? [firstPage] : [...told.addresses].sort((one, other) => Number(other === chosen) - Number(one === chosen)) },
    [told, chosen],
  );
  return (
    <ChooseAddress.Provider value={choose}>
      {wall?.state.owners === 0 && <Lobby wall={wall} command={watch.command} />}
      {wall && shown && <Lesson wall={wall} command={watch.command} {...shown} />}
      {isSilent && (isOnServer ? <ServerSilence /> : <Problem failure={silence}>{null}</Problem>)}
      {failure && !isSilent && (
        <Problem failure={failure}>
          <button type="button" onClick={watch.forgetFailure}>
            {t("Close")}
          </button>
        </Problem>
      )}
    </ChooseAddress.Provider>
  );
}

document.title = t("Bezant: the wall");
const show = openRoot();
takeSecret();
const watch = new Watch();
void watch.follow();
show(<WallPage watch={watch} />);
