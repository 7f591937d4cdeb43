// SPDX-License-Identifier: Apache-2.0
import { dirname } from "node:path";
import { fileURLToPath } from "node:url";
import js from "@eslint/js";
import reactHooks from "eslint-plugin-react-hooks";
import typescript from "typescript-eslint";

const folder = dirname(fileURLToPath(import.meta.url));
const numberTypes = /^((Participant|Block|Payment)Number|By(Participant|Block|Payment)|Numbered|Link)$/;

export default typescript.config(
  { ignores: ["build/", "node_modules/", "eslint.config.js"] },
  js.configs.recommended,
  typescript.configs.recommendedTypeChecked,
  typescript.configs.stylisticTypeChecked,
  {
    languageOptions: { parserOptions: { projectService: true, tsconfigRootDir: folder } },
    plugins: { "react-hooks": reactHooks },
    rules: {
      "react-hooks/rules-of-hooks": "error",
      "react-hooks/exhaustive-deps": "error",
      "@typescript-eslint/explicit-module-boundary-types": "error",
      "@typescript-eslint/no-unused-vars": ["error", { argsIgnorePattern: "^_" }],
      eqeqeq: "error",
    },
  },
  {
    ignores: ["src/numbers.ts"],
    rules: {
      "no-restricted-syntax": [
        "error",
        {
          selector: `TSAsExpression > .typeAnnotation Identifier[name=${numberTypes}]`,
          message: "Make the number of a participant, block or payment with a function of src/numbers.ts.",
        },
      ],
    },
  },
);
