// SPDX-License-Identifier: Apache-2.0
// The page's own scanner, and redeeming a voucher.
import decodeQR from "qr/decode.js";
import { useEffect, useRef, useState, type ReactNode } from "react";
import type { View } from "#messages/wallet";
import { t } from "../../language/language";
import { rich } from "../../language/rich";
import { useUnit } from "../../unit";
import { leave, replace, screenOf, type Screen } from "../navigation";
import { Alert, errorText, Form, Link, Money, Note, Page } from "../parts";
import type { VoucherTerms } from "../requests";
import { ask } from "../wallet";
import { Problems, useLinkWarning } from "./state";

/** Browsers offer the camera only with TLS. */
export const hasScanner = "mediaDevices" in navigator;

/** Gives the screen for the link of a voucher or a card. */
export function screenOfSecret(link: string): Screen | null {
  const name = /[#&](voucher|card)=/.exec(link)?.[1];
  return name === "voucher" || name === "card" ? { name, link } : null;
}

function codeIn(video: HTMLVideoElement, canvas: HTMLCanvasElement): string {
  [canvas.width, canvas.height] = [video.videoWidth, video.videoHeight];
  const context = canvas.getContext("2d", { willReadFrequently: true });
  if (!context || canvas.width === 0) return "";
  context.drawImage(video, 0, 0);
  try {
    return decodeQR(context.getImageData(0, 0, canvas.width, canvas.height));
  } catch {
    return "";
  }
}

/** Gives what to do with the text of a code, or rejects if that is of no use. */
type Use = (text: string) => Promise<() => void>;

/** Looks until it sees a code that can be used. The camera is on only meanwhile. */
async function scan(video: HTMLVideoElement, signal: AbortSignal, read: Use, tell: (problem: string) => void): Promise<void> {
  const stream = await navigator.mediaDevices.getUserMedia({ video: { facingMode: "environment", width: { ideal: 1280 } } });
  try {
    video.srcObject = stream;
    for (const canvas = document.createElement("canvas"); !signal.aborted; await new Promise((done) => setTimeout(done, 100))) {
      const text = codeIn(video, canvas);
      const goOn = text && (await read(text).catch((error: unknown) => tell(errorText(error))));
      if (goOn && !signal.aborted) return goOn();
    }
  } finally {
    for (const track of stream.getTracks()) track.stop();
  }
}

export function Camera({ read }: { read: Use }): ReactNode {
  const video = useRef<HTMLVideoElement>(null);
  const [problem, setProblem] = useState("");
  useEffect(() => {
    const control = new AbortController();
    if (video.current) scan(video.current, control.signal, read, setProblem).catch(() => setProblem(t("The camera does not start. Allow it in the browser's settings for this page.")));
    return () => control.abort();
    // eslint-disable-next-line react-hooks/exhaustive-deps -- the camera must not start again with each view
  }, []);
  return (
    <>
      <video ref={video} aria-label={t("Camera")} autoPlay muted playsInline />
      {problem && <Alert>{problem}</Alert>}
    </>
  );
}

export function Scan(): ReactNode {
  const read: Use = async (text) => {
    const screen = screenOfSecret(text) ?? screenOf(await ask("payee", { text }));
    return () => replace(screen);
  };
  return (
    <Page title={t("Scan a code")}>
      <Camera read={read} />
      <Link press={() => replace({ name: "pay" })}>{t("Paste a link instead")}</Link>
    </Page>
  );
}

export function voucherText({ amount, claimedName }: VoucherTerms, unit: string): ReactNode {
  const nodes = { unit, amount: <Money amount={amount} />, name: <Note text={claimedName} /> };
  return claimedName ? rich("This voucher has <b>{amount} {unit}</b> for {name}.", nodes) : rich("This voucher has <b>{amount} {unit}</b>.", nodes);
}

export function Voucher({ link, view }: { link: string; view: View }): ReactNode {
  const [problem, setProblem] = useState("");
  const [terms, setTerms] = useState<VoucherTerms | null>(null);
  const { unit } = useUnit();
  const warning = useLinkWarning(link, view);
  const redeem = (): Promise<void> =>
    ask("redeem", { link, isWarned: warning !== "", isMeant: terms !== null }).then(
      (asked) => (asked ? (setTerms(asked), setProblem("")) : leave("voucher")),
      (error: unknown) => setProblem(errorText(error)),
    );
  // eslint-disable-next-line react-hooks/exhaustive-deps -- each voucher has a component of its own
  useEffect(() => void redeem(), []);
  return (
    <Page title={t("Voucher")}>
      <Problems view={view} isPaying />
      {warning && warning !== problem && <Alert>{warning}</Alert>}
      {problem && (
        <Form action={warning ? t("Take it anyway") : t("Try again")} look="secondary" submit={redeem}>
          <Alert>{problem}</Alert>
        </Form>
      )}
      {!problem && terms && (
        <Form action={t("The voucher is mine")} submit={redeem}>
          <p className="card">{voucherText(terms, unit)}</p>
          <p>{t("This wallet is already in use. Take the voucher only if it is yours, because the club may then pay its owner's money to this wallet.")}</p>
        </Form>
      )}
      {!problem && !terms && <p className="soft">{t("The wallet takes its money …")}</p>}
      <p className="soft small">{t("Keep the voucher until its money is in your balance.")}</p>
    </Page>
  );
}
