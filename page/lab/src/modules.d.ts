// SPDX-License-Identifier: Apache-2.0
// The bundler gives these files as their text.
declare module "*.py" {
  const text: string;
  export default text;
}

declare module "handout.html" {
  const text: string;
  export default text;
}

declare module "pyodide/pyodide.asm.mjs" {
  const create: import("pyodide").PyodideConfig["createPyodideModule"];
  export default create;
}
