// SPDX-License-Identifier: Apache-2.0
// The bundler takes JSX from here. React is CommonJS, so each file would otherwise get its own wrapper and its own names for these
// functions, which costs a page 3 kB even after compression.
import * as runtime from "react/jsx-runtime";

export const { Fragment, jsx, jsxs } = runtime;
