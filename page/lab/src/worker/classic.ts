// SPDX-License-Identifier: Apache-2.0
// Chromium starts no module worker from a blob in a page on a disk. Pyodide refuses classic workers, which it knows by this
// function, because it could not import its other script there. That script is in this bundle.
Object.assign(globalThis, { importScripts: undefined });
