// SPDX-License-Identifier: Apache-2.0
// Opening and saving node.py, and what the student is told about its storage.
import { type ReactNode, useCallback, useEffect, useRef, useState, useSyncExternalStore } from "react";
import { createPortal } from "react-dom";
import { Dialog } from "../../src/chain/dialog";
import { readSource } from "./source_file";
import { starter } from "./starter";
import type { Work } from "./work";

type Offer = { name: string; text: string } | { name: string; refusal: string };

/** Lets the student drop a file anywhere. The browser would leave the page for it, and the editor would insert it. */
function useDroppedFile(open: (file?: File) => void): void {
  useEffect(() => {
    const listening = new AbortController();
    const take = (event: DragEvent): void => {
      if (!event.dataTransfer?.types.includes("Files")) return;
      event.preventDefault();
      event.stopPropagation();
      if (event.type === "drop") open(event.dataTransfer.files[0]);
    };
    for (const type of ["dragover", "drop"] as const) addEventListener(type, take, { capture: true, signal: listening.signal });
    return () => listening.abort();
  }, [open]);
}

function Question({ work, offer, close }: { work: Work; offer: Offer; close: () => void }): ReactNode {
  if ("refusal" in offer) {
    return (
      <Dialog title={`${offer.name} cannot be opened`} isNarrow close={close}>
        <p>{offer.refusal} Choose your node.py. Your work has not changed.</p>
      </Dialog>
    );
  }
  // A page cannot know whether a download has succeeded, so saving leaves the question open.
  return (
    <Dialog title={`Replace your work with ${offer.name}?`} isNarrow close={close}>
      <p>The browser keeps only one node.py.</p>
      <form method="dialog" className="lab-row lab-choices">
        <button type="button" className="primary" onClick={() => work.save()}>
          Save mine first
        </button>
        <button onClick={() => work.edit(offer.text)}>Replace</button>
        <button>Cancel</button>
      </form>
    </Dialog>
  );
}

export function FileButtons({ work }: { work: Work }): ReactNode {
  const chooser = useRef<HTMLInputElement>(null);
  const [offer, setOffer] = useState<Offer | null>(null);
  const replace = useCallback(
    (name: string, text: string) => {
      if ([text, starter["node.py"]].includes(work.state().text)) work.edit(text);
      else setOffer({ name, text });
    },
    [work],
  );
  const open = useCallback(
    (file?: File) => {
      if (!file) return;
      readSource(file).then(
        (text) => replace(file.name, text),
        (error: Error) => setOffer({ name: file.name, refusal: error.message }),
      );
    },
    [replace],
  );
  useDroppedFile(open);
  return (
    <>
      <input
        ref={chooser}
        type="file"
        hidden
        onChange={({ target }) => {
          open(target.files?.[0]);
          target.value = "";
        }}
      />
      <button type="button" onClick={() => replace("the starter", starter["node.py"])}>
        Start over
      </button>
      <button type="button" onClick={() => chooser.current?.click()}>
        Open …
      </button>
      <button type="button" onClick={work.save} title="Ctrl+S">
        Save node.py
      </button>
      {offer && createPortal(<Question work={work} offer={offer} close={() => setOffer(null)} />, document.body)}
    </>
  );
}

const troubles = {
  blocked: "This browser blocks storage, so it does not keep your work. Save node.py before you leave.",
  full: "This browser's storage is full, so it does not keep your changes. Save node.py before you leave.",
  conflict: "Another tab has changed node.py, too. Choose the version that stays; save this one first to have both.",
};

export function StorageTrouble({ work }: { work: Work }): ReactNode {
  const { trouble } = useSyncExternalStore(work.subscribe, work.state);
  if (!trouble) return null;
  return (
    <div className="card lab-row lab-trouble" role="alert">
      <p>{troubles[trouble]}</p>
      {trouble === "conflict" && (
        <>
          <button type="button" onClick={work.keepOwn}>
            Keep this one
          </button>
          <button type="button" onClick={work.takeOther}>
            Take the other
          </button>
        </>
      )}
    </div>
  );
}
