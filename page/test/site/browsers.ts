// SPDX-License-Identifier: Apache-2.0
// The browsers in which the site is tested besides Chromium, which Playwright drives.
import { Firefox } from "./firefox";
import { WebKit } from "./webkit";

/** A browser with one page. It reaches only files and 127.0.0.1. */
export interface Browser {
  /** The addresses that the page has asked for since `open`. WebKitGTK tells only those that go over the network. */
  readonly requests: string[];
  /** The errors in the console. WebKitGTK tells only those between the end of `open` and the end of an `evaluate`. */
  readonly errors: string[];
  /** Waits until the page is loaded. An address that differs only after "#" does not load it again. */
  open(address: string): Promise<void>;
  /** Runs this function in the page, so it can use no variable or import around it. Arguments and result travel as JSON. */
  evaluate<Value, Values extends unknown[]>(steps: (...values: Values) => Value | Promise<Value>, ...values: Values): Promise<Value>;
  /** Gives the page this size in CSS pixels, without the browser's own bars. WebKitGTK needs a width of 450 or more. */
  resize(width: number, height: number): Promise<void>;
  /** Writes the visible part of the page to a PNG file. */
  screenshot(path: string): Promise<void>;
  /** Ends the browser, and waits until it has ended. */
  readonly end: () => Promise<void>;
}

export const browsers: readonly { name: string; start: () => Promise<Browser> }[] = [
  { name: "Firefox", start: () => Firefox.start() },
  { name: "WebKitGTK", start: () => WebKit.start() },
];
