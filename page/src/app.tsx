// SPDX-License-Identifier: Apache-2.0
import { useState, useSyncExternalStore, type ReactNode } from "react";
import { Boundary } from "./boundary";
import { Explorer } from "./explorer/explorer";
import { Files } from "./files/files";
import type { Navigation } from "./navigation";
import { Page } from "./page";
import { Problem } from "./problem";
import type { Session } from "./session";

/** The page, as soon as there is a run or a node; until then, that it starts or why it cannot. */
export function App({ session, navigation }: { session: Session; navigation: Navigation }): ReactNode {
  const { start, shown, failure } = useSyncExternalStore(session.subscribe, session.state);
  const [areFilesOpen, setFilesOpen] = useState(false);
  if (start?.kind === "node") return <Explorer start={start} />;
  const takesFiles = start?.kind === "simulation";
  return (
    <>
      {shown && <Page session={session} navigation={navigation} shown={shown} />}
      {!shown && !failure && <p className="waiting soft">The simulation starts …</p>}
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
