// SPDX-License-Identifier: Apache-2.0
// Texts stand out from what is behind them as WCAG 2.2, criterion 1.4.3 (AA) asks for.
import assert from "node:assert/strict";
import { visits } from "./visit";

const visit = visits();

/** Texts whose contrast is below 4.5, each with its contrast. Texts of disabled elements do not count. */
function faintTexts(): string[] {
  type Colour = [number, number, number, number];
  const canvas = document.createElement("canvas").getContext("2d", { willReadFrequently: true });
  const parse = (text: string): Colour => {
    if (!canvas) throw new Error("no canvas");
    canvas.clearRect(0, 0, 1, 1);
    canvas.fillStyle = text;
    canvas.fillRect(0, 0, 1, 1);
    const [red, green, blue, alpha] = canvas.getImageData(0, 0, 1, 1).data;
    return [red, green, blue, alpha / 255];
  };
  const over = (front: Colour, back: Colour): Colour => {
    const mix = (channel: number): number => front[channel] * front[3] + back[channel] * (1 - front[3]);
    return [mix(0), mix(1), mix(2), 1];
  };
  const light = ([red, green, blue]: Colour): number => {
    const linear = (value: number): number => {
      const part = value / 255;
      return part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4;
    };
    return 0.2126 * linear(red) + 0.7152 * linear(green) + 0.0722 * linear(blue);
  };
  const isAround = (shape: Element, text: Element): boolean => {
    const [outer, inner] = [shape.getBoundingClientRect(), text.getBoundingClientRect()];
    return outer.left <= inner.left && outer.right >= inner.right && outer.top <= inner.top && outer.bottom >= inner.bottom;
  };
  /** What is drawn behind the content of an element. In a picture that is the rectangle around the text. */
  const behind = (element: Element | null): Colour => {
    if (!element) return [255, 255, 255, 1];
    const before = behind(element.parentElement);
    if (!(element instanceof SVGElement)) return over(parse(getComputedStyle(element).backgroundColor), before);
    const shapes = Array.from(element.parentElement?.children ?? []).filter((shape) => shape.tagName === "rect");
    const shape = element instanceof SVGTextElement && shapes.find((one) => isAround(one, element));
    const fill = shape ? getComputedStyle(shape).fill : "none";
    return fill === "none" ? before : over(parse(fill), before);
  };
  const found = new Set<string>();
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  for (let node = texts.nextNode(); node; node = texts.nextNode()) {
    const element = node.parentElement;
    const text = node.textContent?.trim() ?? "";
    if (!element || text === "" || !element.checkVisibility({ opacityProperty: true, visibilityProperty: true })) continue;
    if (element.closest(":disabled, .unseen, script, style, title, option")) continue;
    const style = getComputedStyle(element);
    const back = behind(element);
    const front = over(parse(element instanceof SVGElement ? style.fill : style.color), back);
    const [darker, brighter] = [light(front), light(back)].sort((one, other) => one - other);
    const contrast = (brighter + 0.05) / (darker + 0.05);
    if (contrast < 4.5) found.add(`${contrast.toFixed(2)}: ${text.slice(0, 40)} (${element.className.toString()})`);
  }
  return Array.from(found);
}

for (const colorScheme of ["light", "dark"] as const) {
  visit(
    `all texts are easy to read in ${colorScheme} colours`,
    async (visitor) => {
      const { page } = visitor;
      const faint: string[] = [];
      for (const view of ["network", "chain", "mining", "signature", "figures", "compare"]) {
        await visitor.open(`#scenario=classroom&set=seed=1&view=${view}&at=20&participant=2`);
        await page.reload();
        await visitor.goToEnd();
        faint.push(...(await page.evaluate(faintTexts)).map((text) => `${view}: ${text}`));
      }
      await visitor.press("Try an attack");
      for (const part of ["Attacks", "Scenarios", "Settings", "Files", "Save"]) {
        if (part === "Save") await visitor.press("Close");
        await visitor.press(part);
        if (part === "Files") {
          await visitor.drop({ "class.txt": "Anna\nBen\n" });
          await page.getByText("class.txt").waitFor();
        }
        faint.push(...(await page.evaluate(faintTexts)).map((text) => `${part}: ${text}`));
      }
      assert.deepEqual(faint, []);
    },
    { colorScheme },
  );
}
