// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import { createRoot } from "react-dom/client";
import { Boundary } from "./boundary";
import { keepEnglish } from "./language/language";
import { followTheme } from "./theme";
import { allowTranslation } from "./translation";

/** Prepares the document as every page needs it. Gives the function that shows the page's content. */
export function openRoot(): (content: ReactNode) => void {
  const element = document.getElementById("page") ?? document.body;
  followTheme();
  keepEnglish(false);
  if (element.getAttribute("translate") !== "no") allowTranslation(element);
  const root = createRoot(element);
  return (content) => root.render(<Boundary>{content}</Boundary>);
}
