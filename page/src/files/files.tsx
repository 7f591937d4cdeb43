// SPDX-License-Identifier: Apache-2.0
// Takes dropped files, also while no run is shown: a link may name a file that the page does not have yet.
import type { ReactNode } from "react";
import type { Choice, Start } from "#messages/run";
import { Dialog } from "../chain/dialog";
import type { Navigation } from "../navigation";
import type { Session } from "../session";
import { isNamedBy } from "./choices";
import { useDrop } from "./drop";
import { FileList } from "./file_list";
import { addFiles, ownFiles } from "./store";

interface Props {
  session: Session;
  navigation: Navigation;
  start: Start;
  /** Whether the window with the list of files is open. */
  isOpen: boolean;
  setOpen: (isOpen: boolean) => void;
}

export function Files({ session, navigation, start, isOpen, setOpen }: Props): ReactNode {
  const take = async (dropped: File[]): Promise<void> => {
    const isTaken = await addFiles(dropped);
    // An open list shows the files by itself.
    if (document.querySelector(".own-files")) return;
    const { refused, shown } = session.state();
    const namesAll = (choice: Choice): boolean => dropped.every(({ name }) => isNamedBy(choice, name, ownFiles()));
    const again = [refused, shown?.choice].find((choice) => choice && namesAll(choice));
    if (isTaken && again) await navigation.restart({ ...again, files: [] });
    else setOpen(true);
  };
  const isDragged = useDrop((dropped) => void take(dropped));
  const { refused, shown } = session.state();
  /** What the link names, once the page has one of its files. */
  const linked = !shown && refused && ownFiles().some(({ name }) => isNamedBy(refused, name, [])) ? refused : null;
  const begin = (choice: Choice): void => {
    void navigation.restart({ ...choice, actions: linked?.actions ?? [] });
    setOpen(false);
  };
  return (
    <>
      {isDragged && (
        <div className="drop-here">
          <h2 className="card">Drop a scenario, a network or a list of names</h2>
        </div>
      )}
      {isOpen && (
        <Dialog title="Run your own files" isNarrow close={() => setOpen(false)}>
          <FileList start={start} choice={shown?.choice ?? linked ?? start.choice} begin={begin} />
        </Dialog>
      )}
    </>
  );
}
