// SPDX-License-Identifier: Apache-2.0
import { useEffect, useRef, type ReactNode } from "react";
import { timeText } from "../texts";
import { speeds, type Player, type Playing } from "../player";

const icons = {
  start: "M5 4v12M16 4v12L7 10z",
  back: "M12 5l-5 5 5 5-5-5z",
  play: "M6 4v12l10-6z",
  pause: "M6 4h3v12H6zM11.5 4h3v12h-3z",
  forward: "M8 5l5 5-5 5 5-5z",
  round: "M4 4v12l9-6zM15 4v12",
};

function Button(props: { icon: keyof typeof icons; label: string; press: () => void; isMain?: boolean }): ReactNode {
  const { icon, label, press, isMain } = props;
  return (
    <button type="button" className={isMain ? "icon primary" : "icon"} aria-label={label} title={label} onClick={press}>
      <svg viewBox="0 0 20 20" width="18" height="18" aria-hidden="true">
        <path d={icons[icon]} fill="currentColor" stroke="currentColor" strokeWidth={1.8} strokeLinejoin="round" />
      </svg>
    </button>
  );
}

function ClockText({ player }: { player: Player }): ReactNode {
  const text = useRef<HTMLSpanElement>(null);
  useEffect(() => {
    const show = (): void => {
      if (text.current) text.current.textContent = timeText(player.time());
    };
    show();
    return player.subscribe(show);
  }, [player]);
  return <span className="clock" ref={text} />;
}

const speedText = (speed: number): string => (speed === 0.25 ? "¼×" : speed === 0.5 ? "½×" : `${speed}×`);

/** A click on the present speed gives the next one: narrow windows show no other. */
const nextSpeed = (speed: number): number => speeds[(speeds.indexOf(speed) + 1) % speeds.length];

/** `skipsTo` names where a skip leads. A class has no rounds. */
export function Controls(props: { player: Player; playing: Playing; isLive: boolean; skipsTo?: "round" | "block" }): ReactNode {
  const { player, playing, isLive, skipsTo = "round" } = props;
  return (
    <div className="controls">
      <Button icon="start" label="To the start" press={() => player.go(0)} />
      <Button icon="back" label="One event back" press={() => player.step(-1)} />
      <Button
        icon={playing.isPlaying ? "pause" : "play"}
        label={playing.isPlaying ? "Pause" : "Play"}
        press={() => player.toggle()}
        isMain
      />
      <Button icon="forward" label="One event forward" press={() => player.step(1)} />
      <Button icon="round" label={`Next ${skipsTo}`} press={() => player.skip(1)} />
      <div className="speeds" role="group" aria-label="Speed">
        {speeds.map((speed) => (
          <button
            type="button"
            key={speed}
            className="plain"
            aria-pressed={speed === playing.speed}
            onClick={() => player.setSpeed(speed === playing.speed ? nextSpeed(speed) : speed)}
          >
            {speedText(speed)}
          </button>
        ))}
      </div>
      <ClockText player={player} />
      {isLive && !playing.isFollowing && (
        <button type="button" onClick={() => player.follow()}>
          To now
        </button>
      )}
      <p className="hint">
        <span>
          <kbd>← →</kbd> one event
        </span>
        <span>
          <kbd>space</kbd> play
        </span>
        <span>
          <kbd>R</kbd> next {skipsTo}
        </span>
      </p>
    </div>
  );
}
