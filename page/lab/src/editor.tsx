// SPDX-License-Identifier: Apache-2.0
import { defaultKeymap, history, historyKeymap, indentWithTab, isolateHistory } from "@codemirror/commands";
import { python } from "@codemirror/lang-python";
import { bracketMatching, indentOnInput, indentUnit, syntaxHighlighting } from "@codemirror/language";
import { lintGutter, setDiagnostics } from "@codemirror/lint";
import { searchKeymap } from "@codemirror/search";
import { EditorState } from "@codemirror/state";
import { EditorView, highlightActiveLineGutter, highlightSpecialChars, keymap, lineNumbers } from "@codemirror/view";
import { classHighlighter } from "@lezer/highlight";
import { type ReactNode, useEffect, useRef } from "react";
import type { Spot } from "#messages/lab";
import "./editor.css";

const features = [
  lintGutter(),
  lineNumbers(),
  highlightActiveLineGutter(),
  highlightSpecialChars(),
  history(),
  python(),
  indentUnit.of("    "),
  indentOnInput(),
  bracketMatching(),
  syntaxHighlighting(classHighlighter),
  keymap.of([...defaultKeymap, ...historyKeymap, ...searchKeymap, indentWithTab]),
  EditorView.lineWrapping,
];

/** CodeMirror with one file. It keeps its history while the page shows something else. */
export class Editor {
  readonly view: EditorView;

  /** Without `onChange` the file can only be read. */
  constructor(name: string, text: string, onChange?: (text: string) => void) {
    const extensions = [
      features,
      EditorState.readOnly.of(!onChange),
      EditorView.contentAttributes.of({ "aria-label": name, "aria-describedby": "editor-keys", tabindex: "0" }),
      EditorView.updateListener.of(({ docChanged, state }) => docChanged && onChange?.(state.doc.toString())),
    ];
    this.view = new EditorView({ doc: text, extensions });
  }

  /** Replaces the text, as one step that can be undone. */
  show(text: string): void {
    const { doc } = this.view.state;
    if (text === doc.toString()) return;
    this.view.dispatch({ changes: { from: 0, to: doc.length, insert: text }, annotations: isolateHistory.of("full") });
  }

  /** Marks this line and no other, and scrolls to it. */
  mark(spot: Spot | null): void {
    const marks = spot ? [{ ...this.rangeOf(spot), severity: "error" as const, message: spot.message }] : [];
    const effects = marks.map(({ from }) => EditorView.scrollIntoView(from, { y: "center" }));
    this.view.dispatch(setDiagnostics(this.view.state, marks), { effects });
  }

  goTo(spot: Spot): void {
    this.view.dispatch({ selection: { anchor: this.rangeOf(spot).from }, scrollIntoView: true });
    this.view.focus();
  }

  private rangeOf({ line }: Spot): { from: number; to: number } {
    const { doc } = this.view.state;
    const { to, text } = doc.line(Math.max(1, Math.min(line, doc.lines)));
    return { from: to - text.trimStart().length, to };
  }
}

export function EditorBox({ editor, isShown }: { editor: Editor; isShown: boolean }): ReactNode {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => box.current?.replaceChildren(editor.view.dom), [editor]);
  return <div className="lab-editor" data-shown={isShown} ref={box} />;
}
