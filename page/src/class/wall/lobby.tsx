// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import { Logo, ThemeSwitch } from "../../header";
import { t } from "../../language/language";
import { ignoreRepeatedClick } from "../../single_click";
import type { WallProps } from "./fields";
import { Invitation } from "./invitation";
import { Students } from "./students";

/** The wall before the start. */
export function Lobby(props: WallProps): ReactNode {
  const { wall, command } = props;
  return (
    <div className="frame">
      <header className="header">
        <h1>
          <Logo /> Bezant
        </h1>
        <p className="soft">{t("The class is the network. Each student who joins before the start gets 10 BZT.")}</p>
        <div className="tools">
          <ThemeSwitch />
        </div>
      </header>
      <main className="stage">
        <div className="view people">
          <Invitation {...props} />
          <Students {...props}>
            <button type="button" className="primary" onClickCapture={ignoreRepeatedClick} onClick={() => command({ kind: "start" })}>
              {t("Start the class")}
            </button>
            {wall.state.students.length > 0 && (
              <button type="button" onClick={() => confirm(t("Empty the list? All must join again, and simulated students are removed.")) && command({ kind: "empty" })}>
                {t("Empty the list")}
              </button>
            )}
          </Students>
        </div>
      </main>
    </div>
  );
}
