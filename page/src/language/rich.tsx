// SPDX-License-Identifier: Apache-2.0
// Translated sentences that contain elements.
import { createElement, Fragment, type ReactNode } from "react";
import { marks } from "./catalogue";
import { numberText, templateOf } from "./language";

/** A node for each {name}, and a function for each <name>…</name>. <b> needs none. */
type Nodes = Readonly<Record<string, ReactNode | ((children: ReactNode) => ReactNode)>>;

function render(template: string, nodes: Nodes): ReactNode {
  const open: ReactNode[][] = [[]];
  const add = (node: ReactNode): void => void open[open.length - 1].push(node);
  const close = (): ReactNode => createElement(Fragment, null, ...(open.pop() ?? []));
  template.split(marks).forEach((part, index) => {
    if (index % 2 === 0) return add(part);
    const node = nodes[part.replace(/\W/g, "")];
    if (part.startsWith("</")) add(typeof node === "function" ? node(close()) : <b>{close()}</b>);
    else if (part.startsWith("<")) open.push([]);
    else if (typeof node !== "function") add(typeof node === "number" ? numberText(node) : node);
  });
  return close();
}

/** As `t`: rich("<b>{name}</b> mined {hash}.", { name, hash: <Hash hash={hash} /> }). */
export const rich = (id: string, nodes: Nodes = {}): ReactNode => render(templateOf([id]), nodes);

/** As `plural`. */
export const richPlural = (one: string, many: string, count: number, nodes: Nodes = {}): ReactNode =>
  render(templateOf([one, many], count), { count, ...nodes });
