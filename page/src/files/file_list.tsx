// SPDX-License-Identifier: Apache-2.0
// The visitor's files, what each is taken for, and the run that they give.
import { type ReactNode, useRef } from "react";
import type { Choice, Start } from "#messages/run";
import { choiceOf } from "./choices";
import "./files.css";
import { type OwnFile, type Role, withRole } from "./own_file";
import { addFiles, setFiles, useFiles } from "./store";

const titles: Record<Role, string> = {
  scenario: "the scenario",
  network: "the network",
  names: "the list of names",
  regions: "the regions",
  spare: "nothing by itself",
};

interface Props {
  start: Start;
  choice: Choice;
  begin: (choice: Choice) => void;
}

export function FileList({ start, choice, begin }: Props): ReactNode {
  const { files, refusal } = useFiles();
  const next = choiceOf(files, choice, start.choice);
  return (
    <form
      className="choices own-files"
      onSubmit={(event) => {
        event.preventDefault();
        begin(next);
      }}
    >
      <Chooser />
      {refusal && <p role="alert">{refusal}</p>}
      <ul>
        {files.map((file) => (
          <FileRow key={file.name} file={file} files={files} />
        ))}
      </ul>
      <footer>
        <span className="soft grow">
          Scenario: <code>{next.scenario}</code>
        </span>
        <button type="submit" className="primary" disabled={files.length === 0 && !choice.files}>
          Run it
        </button>
      </footer>
    </form>
  );
}

function Chooser(): ReactNode {
  const input = useRef<HTMLInputElement>(null);
  return (
    <div className="file-chooser">
      <p>
        Drop a <b>scenario</b> (TOML), a <b>network</b> (GraphML, or one link a line) or a <b>list of names</b> (one a line)
        anywhere on the page. <span className="soft">The files stay on this device.</span>
      </p>
      <button type="button" onClick={() => input.current?.click()}>
        Choose files
      </button>
      <input
        ref={input}
        type="file"
        multiple
        hidden
        onChange={({ target }) => {
          // An empty field reports the same file again, after the visitor has edited it.
          void addFiles(Array.from(target.files ?? [])).then(() => (target.value = ""));
        }}
      />
    </div>
  );
}

function FileRow({ file: { name, bytes, role }, files }: { file: OwnFile; files: OwnFile[] }): ReactNode {
  const isMentioned = files.some((other) => other.role === "scenario" && other.mentions.includes(name));
  const shownTitles = isMentioned ? { ...titles, spare: "a part of the scenario" } : titles;
  return (
    <li>
      <p>
        <code>{name}</code> <span className="soft small">{bytes.toLocaleString("en")}&nbsp;bytes</span>
      </p>
      <label>
        taken for
        <select
          aria-label={`${name} is taken for`}
          value={role}
          onChange={(event) => setFiles(withRole(files, name, event.target.value as Role))}
        >
          {Object.entries(shownTitles).map(([value, title]) => (
            <option key={value} value={value}>
              {title}
            </option>
          ))}
        </select>
      </label>
      <button
        type="button"
        className="plain"
        aria-label={`Remove ${name}`}
        onClick={() => setFiles(files.filter((other) => other.name !== name))}
      >
        Remove
      </button>
    </li>
  );
}
