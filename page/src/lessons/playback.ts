// SPDX-License-Identifier: Apache-2.0
import { createContext, useContext, useEffect, useMemo, useState } from "react";
import { type Moment, Replay, type Run } from "../moment";
import { TimeLaw } from "../timeline/law";

export interface Playback {
  moment: Moment;
  isOver: boolean;
}

/** Whether the student has asked for the end of what plays. */
export const HurryContext = createContext(false);

const wantsNoMotion = (): boolean => matchMedia("(prefers-reduced-motion: reduce)").matches;

/** Plays a span of a run once, in at most so many seconds, and stays at its end. For a visitor who wants no motion it goes there at once. */
export function usePlayback(run: Run, [from, until]: [number, number], mostSeconds = 6): Playback {
  const film = useMemo(() => {
    const law = new TimeLaw();
    law.extend(run.transfers, run.now);
    const [first, last] = [law.shownAt(from), law.shownAt(until)];
    const isStill = from >= until || wantsNoMotion();
    const timeAt = (part: number): number => (part >= 1 ? until : law.timeAt(first + part * (last - first)));
    return { timeAt, milliseconds: isStill ? 0 : 1000 * Math.min(last - first, mostSeconds) };
  }, [run.transfers, run.now, from, until, mostSeconds]);
  const replay = useMemo(() => new Replay(run), [run]);
  const [played, setPlayed] = useState({ film, part: 0 });
  useEffect(() => {
    if (film.milliseconds === 0) return undefined;
    const start = performance.now();
    let frame = requestAnimationFrame(function advance() {
      const part = (performance.now() - start) / film.milliseconds;
      setPlayed({ film, part });
      if (part < 1) frame = requestAnimationFrame(advance);
    });
    return () => cancelAnimationFrame(frame);
  }, [film]);
  const at = film.timeAt(useContext(HurryContext) || film.milliseconds === 0 ? 1 : played.film === film ? played.part : 0);
  return { moment: replay.at(at), isOver: at >= until };
}

/** Counts up to a goal that has risen, in 0.7 s and a millisecond for each number. It reaches a lower goal at once. */
export function useCount(goal: number): number {
  const [state, setState] = useState({ from: goal, goal, count: goal });
  const isStill = useContext(HurryContext) || wantsNoMotion();
  const count = isStill ? goal : Math.min(state.count, goal);
  if (state.goal !== goal || state.count !== count) setState({ from: count, goal, count });
  const { from } = state;
  useEffect(() => {
    if (from >= goal) return undefined;
    const start = performance.now();
    let frame = requestAnimationFrame(function advance() {
      const part = Math.min(1, (performance.now() - start) / (700 + goal - from));
      setState({ from, goal, count: from + Math.floor(part * (goal - from)) });
      if (part < 1) frame = requestAnimationFrame(advance);
    });
    return () => cancelAnimationFrame(frame);
  }, [from, goal]);
  return count;
}
