// SPDX-License-Identifier: Apache-2.0
// Writes small PNG files (W3C Recommendation, third edition) of pictures with few colours.
import { writeFileSync } from "node:fs";
import { deflateSync } from "node:zlib";
import type { Page } from "playwright-core";

const mostColours = 192;
/** Colours that differ by less are the same, as a sum over red, green and blue. */
const leastDifference = 12;

type Colour = [number, number, number];

const colourOf = (key: number): Colour => [key >> 16, (key >> 8) & 255, key & 255];
const differenceOf = (one: Colour, other: Colour): number =>
  Math.abs(one[0] - other[0]) + Math.abs(one[1] - other[1]) + Math.abs(one[2] - other[2]);

/** The most frequent colours that can be told apart. */
function paletteOf(counts: Map<number, number>): Colour[] {
  const palette: Colour[] = [];
  for (const [key] of Array.from(counts).sort(([, one], [, other]) => other - one)) {
    const colour = colourOf(key);
    if (palette.every((known) => differenceOf(known, colour) >= leastDifference)) palette.push(colour);
    if (palette.length === mostColours) break;
  }
  return palette;
}

function nearest(palette: Colour[], colour: Colour): number {
  const differences = palette.map((known) => differenceOf(known, colour));
  return differences.indexOf(Math.min(...differences));
}

function checksumOf(bytes: Buffer): number {
  let rest = -1;
  for (const byte of bytes) {
    rest ^= byte;
    for (let bit = 0; bit < 8; bit += 1) rest = (rest >>> 1) ^ (rest & 1 ? 0xedb88320 : 0);
  }
  return ~rest >>> 0;
}

function chunk(kind: string, data: Buffer): Buffer {
  const content = Buffer.concat([Buffer.from(kind, "latin1"), data]);
  const [length, checksum] = [Buffer.alloc(4), Buffer.alloc(4)];
  length.writeUInt32BE(data.length);
  checksum.writeUInt32BE(checksumOf(content));
  return Buffer.concat([length, content, checksum]);
}

/** The file of a picture whose pixels are given as red, green, blue and opacity, from left to right, then down. */
function pngOf(pixels: Buffer, width: number, height: number): Buffer {
  const keys = Array.from({ length: width * height }, (_, pixel) => pixels.readUInt32BE(4 * pixel) >>> 8);
  const counts = new Map<number, number>();
  for (const key of keys) counts.set(key, (counts.get(key) ?? 0) + 1);
  const palette = paletteOf(counts);
  const indices = new Map(Array.from(counts.keys(), (key) => [key, nearest(palette, colourOf(key))]));
  // Each row begins with its filter, which is none.
  const rows = Buffer.alloc((width + 1) * height);
  keys.forEach((key, pixel) => (rows[pixel + Math.floor(pixel / width) + 1] = indices.get(key) ?? 0));
  const head = Buffer.alloc(13);
  head.writeUInt32BE(width);
  head.writeUInt32BE(height, 4);
  // Eight bits a pixel, each an index into the palette.
  head.set([8, 3], 8);
  return Buffer.concat([
    Buffer.from("\x89PNG\r\n\x1a\n", "latin1"),
    chunk("IHDR", head),
    chunk("PLTE", Buffer.from(palette.flat())),
    chunk("IDAT", deflateSync(rows, { level: 9 })),
    chunk("IEND", Buffer.alloc(0)),
  ]);
}

/** The pixels of what the page shows, four bytes each. */
async function pixelsOf(page: Page): Promise<Buffer> {
  const picture = (await page.screenshot()).toString("base64");
  const pixels = await page.evaluate(async (png) => {
    const image = new Image();
    image.src = `data:image/png;base64,${png}`;
    await image.decode();
    const canvas = new OffscreenCanvas(image.width, image.height).getContext("2d");
    if (!canvas) throw new Error("this browser cannot draw on a canvas");
    canvas.drawImage(image, 0, 0);
    const { data } = canvas.getImageData(0, 0, image.width, image.height);
    return Array.from(data);
  }, picture);
  return Buffer.from(pixels);
}

export async function savePicture(page: Page, file: string): Promise<void> {
  const { width, height } = page.viewportSize() ?? { width: 0, height: 0 };
  const picture = pngOf(await pixelsOf(page), width, height);
  writeFileSync(file, picture);
  console.log(`${file}: ${picture.length} bytes`);
}
