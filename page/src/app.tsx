// SPDX-License-Identifier: Apache-2.0
import { useState, useSyncExternalStore, type ReactNode } from "react";
import { Boundary } from "./boundary";
import { Explorer } from "./explorer/explorer";
import { Files } from "./files/files";
import { keepEnglish, t } from "./language/language";
import { forStudent } from "./lessons/failure";
import { Lessons } from "./lessons/lessons";
import type { Navigation } from "./navigation";
import { Page } from "./page";
import { Problem } from "./problem";
import type { Session } from "./session";

/** The lessons, or the laboratory as soon as there is a run or a node; until then, that it starts or why it cannot. */
export function App({ session, navigation }: { session: Session; navigation: Navigation }): ReactNode {
  const { start, shown, failure } = useSyncExternalStore(session.subscribe, session.state);
  const { step, isRefused } = useSyncExternalStore(navigation.subscribe, navigation.state);
  const [areFilesOpen, setFilesOpen] = useState(false);
  keepEnglish(step === null || start?.kind === "node");
  if (start?.kind === "node") return <Explorer start={start} />;
  const takesFiles = start?.kind === "simulation";
  const isOfLesson = step !== null && !isRefused;
  return (
    <>
      {step !== null && <Lessons session={session} place={step} go={navigation.teach} />}
      {step === null && shown && <Page session={session} navigation={navigation} shown={shown} />}
      {step === null && !shown && !failure && <p className="waiting soft">{t("The simulation starts …")}</p>}
      {failure && (
        <Problem failure={isOfLesson ? forStudent(failure) : failure}>
          {shown ? (
            <button type="button" onClick={() => session.forgetFailure()}>
              {t("Close")}
            </button>
          ) : (
            <a className="button" href={location.href.split("#")[0]}>
              {t("Start again")}
            </a>
          )}
          {shown && failure.offersReload && (
            <button type="button" className="primary" onClick={() => location.reload()}>
              {t("Reload")}
            </button>
          )}
          {!shown && takesFiles && !isOfLesson && (
            <button type="button" onClick={() => setFilesOpen(true)}>
              {t("Add files")}
            </button>
          )}
        </Problem>
      )}
      <Boundary name={t("The list of files")}>
        {takesFiles && <Files session={session} navigation={navigation} start={start} isOpen={areFilesOpen} setOpen={setFilesOpen} />}
      </Boundary>
    </>
  );
}
