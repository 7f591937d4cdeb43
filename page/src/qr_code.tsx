// SPDX-License-Identifier: Apache-2.0
import qrcode from "qrcode-generator";
import { useMemo, type ReactNode } from "react";
import { t } from "./language/language";

/** ISO/IEC 18004 asks for this many white modules around a code. */
const quietZone = 4;

/** The text must be ASCII. The name is for screen readers. */
export function QrCode({ text, name = text }: { text: string; name?: string }): ReactNode {
  const { size, path } = useMemo(() => {
    const code = qrcode(0, "M");
    code.addData(text);
    code.make();
    const all = Array.from({ length: code.getModuleCount() }, (_, index) => index);
    const squares = all.flatMap((y) => all.filter((x) => code.isDark(y, x)).map((x) => `M${x + quietZone} ${y + quietZone}h1v1h-1z`));
    return { size: all.length + 2 * quietZone, path: squares.join("") };
  }, [text]);
  return (
    <svg className="qr" viewBox={`0 0 ${size} ${size}`} role="img" aria-label={t("QR code of {name}", { name })} shapeRendering="crispEdges">
      <rect width={size} height={size} fill="#fff" />
      <path d={path} fill="#000" />
    </svg>
  );
}
