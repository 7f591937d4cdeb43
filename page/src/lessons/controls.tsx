// SPDX-License-Identifier: Apache-2.0
// The controls of the steps.
import { type ReactNode, useEffect, useRef, useState } from "react";

export function MainButton({ label, press }: { label: string; press: () => void }): ReactNode {
  return (
    <button type="button" className="primary" onClick={press}>
      {label}
    </button>
  );
}

const repeatMilliseconds = 600;

/** Acts once for a click, and again and again while a pointer or a key holds it down. While it `pauses`, only a new click acts. */
export function HoldButton({ label, press, pauses }: { label: string; press: () => void; pauses: boolean }): ReactNode {
  const [isHeld, setHeld] = useState(false);
  const hasRepeated = useRef(false);
  const latest = useRef(press);
  latest.current = pauses ? () => undefined : press;
  useEffect(() => {
    if (!isHeld) return undefined;
    const timer = setInterval(() => {
      hasRepeated.current = true;
      latest.current();
    }, repeatMilliseconds);
    return () => clearInterval(timer);
  }, [isHeld]);
  const hold = (): void => {
    hasRepeated.current = false;
    setHeld(true);
  };
  const release = (): void => setHeld(false);
  return (
    <button
      type="button"
      className={pauses ? "hold" : "primary hold"}
      onPointerDown={({ button }) => button === 0 && hold()}
      onKeyDown={(event) => ["Enter", " "].includes(event.key) && (event.repeat ? event.preventDefault() : hold())}
      onPointerUp={release}
      onPointerLeave={release}
      onKeyUp={release}
      onBlur={release}
      onContextMenu={(event) => event.preventDefault()}
      onClick={() => hasRepeated.current || press()}
    >
      {label}
    </button>
  );
}

export interface Range {
  min: number;
  max: number;
  step: number;
}

/** The value if a slider of this range can have it, or else `otherwise`. */
export const within = ({ min, max, step }: Range, value: number, otherwise: number): number => (value >= min && value <= max && value % step === 0 ? value : otherwise);

interface SliderProps {
  label: string;
  range: Range;
  value: number;
  textOf?: (value: number) => string;
  set: (value: number) => void;
}

/** The handle moves at once, even if `value` follows only after a simulation. */
export function Slider({ label, range, value, textOf = String, set }: SliderProps): ReactNode {
  const [handle, setHandle] = useState({ value, at: value });
  if (handle.value !== value) setHandle({ value, at: value });
  const move = (at: number): void => {
    setHandle({ value, at });
    set(at);
  };
  return (
    <label className="slider">
      <span>{label}</span> <b>{textOf(handle.at)}</b>
      <input type="range" {...range} value={handle.at} aria-label={label} aria-valuetext={textOf(handle.at)} onChange={({ target }) => move(Number(target.value))} />
    </label>
  );
}
