// SPDX-License-Identifier: Apache-2.0
import { type ReactNode, useEffect, useRef, useState } from "react";
import type { Result } from "#messages/run";
import { askFile } from "../program";
import { download } from "../saving/download";

interface Props {
  run: number;
  figure: Result["figures"][number];
}

/** A chart that the program has drawn, and ways to save it. */
export function Chart({ run, figure: { name, title, caption } }: Props): ReactNode {
  const image = useRef<HTMLImageElement>(null);
  const [picture, setPicture] = useState<string | null>(null);
  const [isBroken, setBroken] = useState(false);
  const path = `api/figure?run=${run}&name=${encodeURIComponent(name)}`;

  useEffect(() => {
    const fetching = new AbortController();
    const { signal } = fetching;
    const show = (svg: Blob): void => {
      signal.throwIfAborted();
      const address = URL.createObjectURL(svg);
      signal.addEventListener("abort", () => URL.revokeObjectURL(address));
      setPicture(address);
    };
    askFile(`${path}&as=svg`, signal)
      .then(show)
      .catch(() => setBroken(!signal.aborted));
    return () => fetching.abort();
  }, [path]);

  const save = (as: "svg" | "png" | "csv"): void => {
    const file = `${name}.${as}`;
    if (as !== "png") askFile(`${path}&as=${as}`).then((content) => download(content, file), () => setBroken(true));
    else if (image.current) savePicture(image.current, file);
  };
  return (
    <figure className="card">
      {isBroken && <p className="chart-missing">The chart “{title}” could not be loaded. Reload the page to try again.</p>}
      {!isBroken && picture && <img ref={image} src={picture} alt={title} onError={() => setBroken(true)} />}
      <figcaption>
        <p>{caption}</p>
        <p className="saving">
          Save as
          {(["svg", "png", "csv"] as const).map((as) => (
            <button key={as} type="button" className="plain" disabled={isBroken} onClick={() => save(as)}>
              {as.toUpperCase()}
            </button>
          ))}
        </p>
      </figcaption>
    </figure>
  );
}

/** Pixels for each unit of the chart: enough for print. */
const sharpness = 3;

function savePicture(image: HTMLImageElement, file: string): void {
  const canvas = document.createElement("canvas");
  canvas.width = image.naturalWidth * sharpness;
  canvas.height = image.naturalHeight * sharpness;
  canvas.getContext("2d")?.drawImage(image, 0, 0, canvas.width, canvas.height);
  canvas.toBlob((blob) => {
    if (blob) download(blob, file);
  });
}
