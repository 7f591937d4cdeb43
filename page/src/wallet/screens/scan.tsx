// SPDX-License-Identifier: Apache-2.0
// The page's own scanner, and redeeming a voucher.
import decodeQR from "qr/decode.js";
import { useEffect, useRef, useState, type ReactNode } from "react";
import { t } from "../../language/language";
import { useUnit } from "../../unit";
import { leave, replace, screenOf, type Screen } from "../navigation";
import { Alert, errorText, Form, Link, Page } from "../parts";
import type { View, VoucherTerms } from "../protocol";
import { ask } from "../wallet";
import { voucherText } from "./start";
import { Problems, useLinkWarning } from "./state";

/** Browsers offer the camera only with TLS. */
export const hasScanner = "mediaDevices" in navigator;
export const isVoucher = (link: string): boolean => /[#&]voucher=/.test(link);

const screenOfLink = async (link: string): Promise<Screen> => (isVoucher(link) ? { name: "voucher", link } : screenOf(await ask("payee", { text: link })));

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

/** Looks until it sees a code that the wallet can use. The camera is on only meanwhile. */
async function scan(video: HTMLVideoElement, signal: AbortSignal, tell: (problem: string) => void): Promise<void> {
  const stream = await navigator.mediaDevices.getUserMedia({ video: { facingMode: "environment", width: { ideal: 1280 } } });
  try {
    video.srcObject = stream;
    for (const canvas = document.createElement("canvas"); !signal.aborted; await new Promise((done) => setTimeout(done, 100))) {
      const text = codeIn(video, canvas);
      const screen = text && (await screenOfLink(text).catch((error: unknown) => tell(errorText(error))));
      if (screen && !signal.aborted) return replace(screen);
    }
  } finally {
    for (const track of stream.getTracks()) track.stop();
  }
}

export function Scan(): ReactNode {
  const video = useRef<HTMLVideoElement>(null);
  const [problem, setProblem] = useState("");
  useEffect(() => {
    const control = new AbortController();
    if (video.current) scan(video.current, control.signal, setProblem).catch(() => setProblem(t("The camera does not start. Allow it in the browser's settings for this page.")));
    return () => control.abort();
  }, []);
  return (
    <Page title={t("Scan a code")}>
      <video ref={video} aria-label={t("Camera")} autoPlay muted playsInline />
      {problem && <Alert>{problem}</Alert>}
      <Link press={() => replace({ name: "pay" })}>{t("Paste a link instead")}</Link>
    </Page>
  );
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
