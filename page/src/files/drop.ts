// SPDX-License-Identifier: Apache-2.0
import { useEffect, useRef, useState } from "react";

const hasFiles = (event: DragEvent): boolean => event.dataTransfer?.types.includes("Files") ?? false;

/** Takes the files that are dropped anywhere on the page. Returns whether some are being dragged over it. */
export function useDrop(take: (files: File[]) => void): boolean {
  const latest = useRef(take);
  latest.current = take;
  /** The elements that the pointer has entered and not left. It enters the next one before it leaves the last. */
  const [entered, setEntered] = useState(0);
  useEffect(() => {
    const listening = new AbortController();
    const on = (type: "dragenter" | "dragover" | "dragleave" | "drop", handle?: (event: DragEvent) => void): void => {
      const listen = (event: DragEvent): void => {
        if (!hasFiles(event)) return;
        // Otherwise the browser shows the file in place of the page.
        event.preventDefault();
        handle?.(event);
      };
      window.addEventListener(type, listen, { signal: listening.signal });
    };
    on("dragenter", () => setEntered((count) => count + 1));
    on("dragover");
    on("dragleave", () => setEntered((count) => Math.max(0, count - 1)));
    on("drop", (event) => {
      setEntered(0);
      latest.current(Array.from(event.dataTransfer?.files ?? []));
    });
    // An element that vanished under the pointer reports no leaving. The pointer moves only when nothing is dragged.
    window.addEventListener("pointermove", () => setEntered(0), { signal: listening.signal });
    return () => listening.abort();
  }, []);
  return entered > 0;
}
