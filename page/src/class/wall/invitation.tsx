// SPDX-License-Identifier: Apache-2.0
// How students get in, and what to try if they cannot.
import { createContext, useContext, useEffect, useState, type ReactNode } from "react";
import { t } from "../../language/language";
import { rich } from "../../language/rich";
import { QrCode } from "../../qr_code";
import { ClassOnServer, isOnServer } from "../rooms/wall";
import type { WallProps } from "./fields";

/** If no phone has connected within this time, the advice opens by itself. */
const patienceMilliseconds = 45_000;

/** Makes another address of the laptop the first one. */
export const ChooseAddress = createContext<(address: string) => void>(() => undefined);

/** An address without what a browser adds by itself. */
export const addressText = (address: string): string => address.replace(/^http:\/\/|^https:\/\/(?=[^:]*$)|\/$/g, "");

export function Invitation({ wall }: WallProps): ReactNode {
  const { addresses, visits, state } = wall;
  const choose = useContext(ChooseAddress);
  const [hasWaited, setWaited] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setWaited(true), patienceMilliseconds);
    return () => clearTimeout(timer);
  }, []);
  const address = addresses.at(0);
  const others = addresses.filter((each) => each !== address);
  return (
    <section className="card invitation" aria-label={t("Invitation")}>
      {address ? (
        <>
          <QrCode text={`${address}#${state.code}`} />
          <p>
            {rich("<soft>Scan it, or open</soft>{address}<soft>and type the code</soft>{code}", {
              soft: (text) => <span className="soft">{text}</span>,
              address: <strong translate="no">{addressText(address)}</strong>,
              code: <strong translate="no" className="code">{state.code}</strong>,
            })}
          </p>
        </>
      ) : (
        <h2>{t("This laptop is on no network. Connect it to the one that the phones are on.")}</h2>
      )}
      {isOnServer && <ClassOnServer />}
      <details open={visits === 0 && hasWaited} hidden={isOnServer}>
        <summary>{t("If phones cannot reach this laptop")}</summary>
        <ul className="small">
          <li>{t("Phones and laptop must be on the same network. Switch off mobile data and any VPN.")}</li>
          {others.length > 0 && (
            <li>
              {t("Try another address of this laptop:")}{" "}
              {others.map((other) => (
                <button type="button" key={other} translate="no" className="plain link" onClick={() => choose(other)}>
                  {other}
                </button>
              ))}
            </li>
          )}
          <li>{t("A phone keeps its key only for one address. If this one has changed, its old tab can carry the key over.")}</li>
          <li>{t("The laptop's firewall must let in the port at the end of the address.")}</li>
          <li>{t("Many school networks keep devices apart. Then open a hotspot on a phone or on this laptop, and let all join that.")}</li>
        </ul>
      </details>
    </section>
  );
}
