// SPDX-License-Identifier: Apache-2.0
// A browser keeps a wallet for one origin. So a page that finds none offers to open its link at the club's other servers.
import { useEffect, type ReactNode } from "react";
import { t } from "../../language/language";
import { rich } from "../../language/rich";
import { recall, remember } from "../../storage";
import { Code } from "../parts";
import type { Opened } from "../requests";

/** The field of a link with the pages that have handed it on. They are offered again, and the link never goes round in a circle. */
const viaField = /&via=([^&]*)/;

function visited(link: string): string[] {
  const urls = new URLSearchParams(viaField.exec(link)?.[0]).get("via") ?? "";
  return urls.split(",").filter((url) => /^https?:\/\/[\w.:/[\]%~-]+$/.test(url));
}

function linkAt(server: string, link: string, own: string): string {
  const via = encodeURIComponent([...new Set([...visited(link), own])].join(","));
  return `${server}/${link.slice(link.indexOf("#")).replace(viaField, "")}&via=${via}`;
}

/**
 * The other page gets the whole link, with the secret of a voucher, so only the owner's tap chooses one. Later requests and
 * vouchers go there by themselves if they name it, so one tap on a forged link diverts no other. An invitation stays, so that she can choose again, or restore her wallet here.
 */
export function Elsewhere({ opened, link }: { opened: Opened; link: string }): ReactNode {
  const { server: own, network, furtherServers, address, isVoucher } = opened;
  const key = `bezant-wallet-at-${network}`;
  const chosen = recall("localStorage", key);
  const goesOn = chosen !== null && furtherServers.includes(chosen) && (address !== "" || isVoucher) && !visited(link).includes(chosen);
  useEffect(() => {
    if (goesOn) location.replace(linkAt(chosen, link, own));
  }, [goesOn, chosen, link, own]);
  const servers = [...new Set([...furtherServers, ...visited(link)])].filter((url) => url !== own);
  if (servers.length === 0) return null;
  return (
    <section className="card stack">
      <p>{t("Do you have a wallet of this club already? Choose only the address at which you made it, because that page gets this link.")}</p>
      {servers.map((url) => (
        <button key={url} type="button" onClick={() => (remember("localStorage", key, url), location.assign(linkAt(url, link, own)))}>
          {rich("My wallet is at {server}", { server: <Code text={url.replace("http://", "")} /> })}
        </button>
      ))}
    </section>
  );
}
