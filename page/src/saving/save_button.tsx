// SPDX-License-Identifier: Apache-2.0
import { type ReactNode, useState } from "react";
import type { Failure } from "#messages/run";
import { translated } from "../language/say";
import { askFile, failureOf } from "../program";
import { sentence } from "../texts";
import { download } from "./download";

interface Props {
  /** The request that gives the file, or a function that does. */
  path: string | (() => Promise<Blob>);
  file: string;
  className?: string;
  disabled?: boolean;
  children: ReactNode;
}

/** Saves a file, or says why it cannot. */
export function SaveButton({ path, file, children, ...button }: Props): ReactNode {
  const [failure, setFailure] = useState<Failure | null>(null);
  const save = (): void => {
    setFailure(null);
    (typeof path === "string" ? askFile(path) : path())
      .then((blob) => download(blob, file))
      .catch((error: unknown) => setFailure(translated(failureOf(error))));
  };
  return (
    <>
      <button type="button" {...button} onClick={save}>
        {children}
      </button>
      {failure && (
        <span role="alert" className="impossible">
          {sentence(failure.what)} {sentence(failure.advice)}
        </span>
      )}
    </>
  );
}
