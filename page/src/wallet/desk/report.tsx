// SPDX-License-Identifier: Apache-2.0
// The report for a period, to print or to save. It has no names.
import { useState, type ReactNode } from "react";
import { localAmount, t } from "../../language/language";
import { say } from "../../language/say";
import { Alert, Field, Note, Page, saveFile } from "../parts";
import type { View } from "../protocol";
import { ask } from "../wallet";
import { newsOf, useAnswer } from "./parts";
import type { Report } from "./protocol";

interface Row {
  label: string;
  mark: string;
  /** A title has none. */
  amount?: string;
}

/** Days are in UTC, as in the terminal's report. */
const secondsOf = (day: string, time: string): number | undefined => (day ? Math.min(Math.max(Date.parse(`${day}T${time}Z`) / 1000, 0), 2 ** 32 - 1) : undefined);

function rowsOf({ lines, cash }: Report): Row[] {
  const entries = cash.map(({ time, note, amount }) => ({ label: `${new Date(1000 * time).toISOString().slice(0, 10)} ${note}`, mark: "", amount: localAmount(amount) }));
  return [
    ...lines.map(({ label, mark, key, amount }) => ({ label: say(label), mark, amount: key ? localAmount(amount) : undefined })),
    ...(entries.length > 0 ? [{ label: t("Other cash"), mark: "" }, ...entries] : []),
  ];
}

const textOf = (title: string, rows: Row[]): string =>
  `${[title, ...rows.map(({ label, mark, amount }) => (amount === undefined ? `\n${label}` : `${amount.padStart(14)}  ${mark}${label}`))].join("\n")}\n`;

export function ReportPage({ view }: { view: View }): ReactNode {
  const [{ since, until }, setPeriod] = useState({ since: "", until: "" });
  const report = useAnswer(() => ask("report", { since: secondsOf(since, "00:00:00"), until: secondsOf(until, "23:59:59") }), [newsOf(view), since, until].join());
  const isTurned = since !== "" && until !== "" && since > until;
  const rows = report && typeof report !== "string" && !isTurned ? rowsOf(report) : [];
  const last = until || new Date().toISOString().slice(0, 10);
  const values = { club: view.name, since, last, unit: view.unit };
  const title = since ? t("{club}, from {since} to {last}, in {unit}", values) : t("{club}, from its founding to {last}, in {unit}", values);
  return (
    <Page title={t("Report")} hasSheet={rows.length > 0}>
      <div className="pair">
        <Field label={t("First day")} type="date" value={since} onChange={({ target }) => setPeriod({ since: target.value, until })} />
        <Field label={t("Last day")} type="date" value={until} onChange={({ target }) => setPeriod({ since, until: target.value })} />
      </div>
      {typeof report === "string" && <Alert>{report}</Alert>}
      {isTurned && <Alert>{t("The first day is after the last day.")}</Alert>}
      {rows.length > 0 && (
        <>
          <div className="pair">
            <button type="button" className="primary" onClick={() => saveFile(`report-${last}.txt`, textOf(title, rows), "text/plain")}>
              {t("Save the report")}
            </button>
            <button type="button" onClick={() => print()}>
              {t("Print")}
            </button>
          </div>
          <table className="sheet report">
            <caption>{title}</caption>
            <tbody>
              {rows.map(({ label, mark, amount }, index) => (
                <tr key={index} className={amount === undefined ? "title" : mark === "= " ? "total" : ""}>
                  <th scope="row" colSpan={amount === undefined ? 2 : 1}>
                    <span className="mark">{mark}</span>
                    <Note text={label} />
                  </th>
                  {amount !== undefined && <td>{amount}</td>}
                </tr>
              ))}
            </tbody>
          </table>
        </>
      )}
    </Page>
  );
}
