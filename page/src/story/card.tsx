// SPDX-License-Identifier: Apache-2.0
import { useContext, useEffect, useRef, useState, type ReactNode } from "react";
import { ClockContext } from "../clock";
import type { Scene, Story } from "./stories";
import { tell } from "./tell";

/** While the run is played, the card keeps to a subject for so many milliseconds, so that it can be read. */
const leastShown = 1500;

interface Subject {
  retell: Story["retell"];
  /** How many events had happened when it was first told. */
  events: number;
}

/** The story of the scene. It may keep to an earlier subject, but what it says is always of the scene's own moment. */
function useStory(scene: Scene, isPlaying: boolean): Story {
  const [kept, keep] = useState<Subject | null>(null);
  const { events } = scene.moment;
  const story = isPlaying && kept?.retell && kept.events <= events ? kept.retell(scene) : tell(scene);
  const latest = useRef<Subject | null>(null);
  latest.current = { retell: story.retell, events };
  useEffect(() => {
    keep(isPlaying ? latest.current : null);
    const timer = setTimeout(() => keep(null), leastShown);
    return () => clearTimeout(timer);
  }, [isPlaying, story.title]);
  return story;
}

/** Says what happens at this moment, and why. */
export function StoryCard(scene: Scene): ReactNode {
  const isPlaying = useContext(ClockContext)?.isPlaying() ?? false;
  const { title, text } = useStory(scene, isPlaying);
  // While the run plays, the counts in the text change faster than a screen reader speaks.
  return (
    <section className="card story" aria-live="polite">
      <h2>{title}</h2>
      <p aria-live={isPlaying ? "off" : undefined}>{text}</p>
    </section>
  );
}
