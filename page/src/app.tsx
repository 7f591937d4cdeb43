// SPDX-License-Identifier: Apache-2.0
import { useState, useSyncExternalStore, type ReactNode } from "react";
import { Boundary } from "./boundary";
import { Explorer } from "./explorer/explorer";
import { Files } from "./files/files";
import { Lessons } from "./lessons/lessons";
import type { Navigation } from "./navigation";
import { Page } from "./page";
import { Problem } from "./problem";
import type { Session } from "./session";

/** The lessons, or the laboratory as soon as there is a run or a node; until then, that it starts or why it cannot. */
export function App({ session, navigation }: { session: Session; navigation: Navigation }): ReactNode {
  const { start, shown, failure } = useSyncExternalStore(session.subscribe, session.state);
  const { step } = useSyncExternalStore(navigation.subscribe, navigation.state);
  const [areFilesOpen, setFilesOpen] = useState(false);
  if (start?.kind === "node") return <Explorer start={start} />;
  const takesFiles = start?.kind === "simulation";
  return (
    <>
      {step !== null && <Lessons session={session} name={step} go={navigation.teach} />}
      {step === null && shown && <Page session={session} navigation={navigation} shown={shown} />}
      {step === null && !shown && !failure && <p className="waiting soft">The simulation starts …</p>}
      {failure && (
        <Problem failure={failure}>
          {shown ? (
            <button type="button" onClick={() => session.forgetFailure()}>
              Close
            </button>
          ) : (
            <a className="button" href={location.href.split("#")[0]}>
              Start again
            </a>
          )}
          {shown && failure.offersReload && (
            <button type="button" className="primary" onClick={() => location.reload()}>
              Reload
            </button>
          )}
          {!shown && takesFiles && (
            <button type="button" onClick={() => setFilesOpen(true)}>
              Add files
            </button>
          )}
        </Problem>
      )}
      <Boundary name="The list of files">
        {takesFiles && <Files session={session} navigation={navigation} start={start} isOpen={areFilesOpen} setOpen={setFilesOpen} />}
      </Boundary>
    </>
  );
}
