// SPDX-License-Identifier: Apache-2.0
// What the pages use of the library qrcode-generator, which the build takes from the system.
declare module "qrcode-generator" {
  interface Code {
    addData(text: string): void;
    make(): void;
    getModuleCount(): number;
    isDark(row: number, column: number): boolean;
  }
  /** Version 0 is the smallest one that has room for the text. */
  export default function qrcode(version: 0, correction: "M"): Code;
}
