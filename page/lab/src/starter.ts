// SPDX-License-Identifier: Apache-2.0
import ed25519 from "../../../lab/python/ed25519.py";
import node from "../../../lab/python/node.py";
import plumbing from "../../../lab/python/plumbing.py";

/** The files that `bezant lab init` writes. The student changes only the first. */
export const starter = { "node.py": node, "plumbing.py": plumbing, "ed25519.py": ed25519 };
export type FileName = keyof typeof starter;
