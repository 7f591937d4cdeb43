// SPDX-License-Identifier: Apache-2.0
// Keeps the browser from taking a student out of the class by accident.
import { useEffect } from "react";

/** Keeps the screen on. Browsers offer that only with HTTPS, end it when the page is hidden, and may want a touch first. */
export function useWakeLock(isWanted: boolean): void {
  useEffect(() => {
    if (!isWanted || !("wakeLock" in navigator)) return;
    let held = Promise.resolve<WakeLockSentinel | null>(null);
    const ask = (): void => {
      held = held.then((lock) => (document.hidden || lock?.released === false ? lock : navigator.wakeLock.request("screen"))).catch(() => null);
    };
    const moments = ["visibilitychange", "click"];
    ask();
    for (const moment of moments) document.addEventListener(moment, ask);
    return () => {
      for (const moment of moments) document.removeEventListener(moment, ask);
      void held.then((lock) => lock?.release());
    };
  }, [isWanted]);
}

/** The first Back only calls `warn`. A second one leaves, unless the student has touched the page in between. */
export function useBackGuard(warn: () => void): void {
  useEffect(() => {
    const isArmed = (): boolean => history.state === "guard";
    const arm = (): void => {
      if (!isArmed()) history.pushState("guard", "");
    };
    const notice = (): void => {
      if (!isArmed()) warn();
    };
    arm();
    addEventListener("click", arm);
    addEventListener("popstate", notice);
    return () => {
      removeEventListener("click", arm);
      removeEventListener("popstate", notice);
    };
  }, [warn]);
}
