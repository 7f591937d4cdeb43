// SPDX-License-Identifier: Apache-2.0
// Lets the browser translate a page that React keeps changing.
//
// A translator replaces, merges and moves text nodes, while React holds on to those that it has made. React would then update
// nodes that are no longer shown, and throw when it removes one. So what others do to an element's children is noted, and undone
// just before React changes these children. The translator sees the new text, and translates it again.

/** Hashes, keys and commands are in <code>, keys of the keyboard in <kbd>, and names in <bdi>. */
const literalTags = new Set(["CODE", "KBD", "BDI"]);

/** For each element that others have changed, what they did to its children, in order. */
const changes = new WeakMap<Node, MutationRecord[]>();
/** The element from which others have taken a node. */
const homes = new WeakMap<Node, Node>();

const homeOf = (node: Node): Node | null => homes.get(node) ?? node.parentNode;

function note(records: MutationRecord[]): void {
  for (const { target, removedNodes } of records) {
    for (const node of Array.from(removedNodes)) if (!homes.has(node)) homes.set(node, target);
  }
  for (const record of records) {
    const element = record.type === "characterData" ? homeOf(record.target) : record.target;
    if (element) changes.set(element, [...(changes.get(element) ?? []), record]);
  }
}

function undo({ type, target, oldValue, addedNodes, removedNodes, nextSibling }: MutationRecord): void {
  if (type === "characterData") target.nodeValue = oldValue;
  for (const node of Array.from(addedNodes)) if (node.parentNode === target) target.removeChild(node);
  for (const node of Array.from(removedNodes)) {
    target.insertBefore(node, nextSibling?.parentNode === target ? nextSibling : null);
    homes.delete(node);
  }
}

function restore(element: Node | null): void {
  const records = element && changes.get(element);
  if (!records) return;
  changes.delete(element);
  for (const record of records.reverse()) undo(record);
}

type Change = (this: Node, ...values: unknown[]) => unknown;

/** Wraps the members of `Node` through which React changes children and texts. Call it once, before anything is shown. */
export function allowTranslation(root: Element): void {
  const observer = new MutationObserver(note);
  observer.observe(root, { subtree: true, childList: true, characterDataOldValue: true });
  let isOwnChange = false;
  const guarded = (change: Change): Change =>
    function (...values) {
      if (isOwnChange) return change.apply(this, values);
      isOwnChange = true;
      try {
        note(observer.takeRecords());
        restore(this instanceof Text ? homeOf(this) : this);
        const [child] = values;
        if (child instanceof HTMLElement && literalTags.has(child.tagName)) child.translate = false;
        return change.apply(this, values);
      } finally {
        observer.takeRecords();
        isOwnChange = false;
      }
    };
  for (const name of ["appendChild", "insertBefore", "removeChild", "nodeValue", "textContent"]) {
    const { value, set } = Object.getOwnPropertyDescriptor(Node.prototype, name) as { value: Change; set?: Change };
    Object.defineProperty(Node.prototype, name, set ? { set: guarded(set) } : { value: guarded(value) });
  }
}
