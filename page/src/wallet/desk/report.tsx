// SPDX-License-Identifier: Apache-2.0
// The report for a period, to print or to save. It has no names, but the journal has.
import { useState, type ReactNode } from "react";
import type { Report } from "#messages/desk";
import type { View } from "#messages/wallet";
import { localAmount, t } from "../../language/language";
import { say } from "../../language/say";
import { go } from "../navigation";
import { Alert, Field, Form, Link, Note, Page, saveFile } from "../parts";
import { ask } from "../wallet";
import { newsOf, useAnswer } from "./parts";

interface Row {
  label: string;
  mark: string;
  /** A title has none. */
  amount?: string;
}

/** Gives a time of the club's clocks as a `Period` has it. */
const secondsOf = (day: string, time: string): number | undefined => (day ? Math.min(Math.max(Date.parse(`${day}T${time}Z`) / 1000, 0), 2 ** 32 - 1) : undefined);

const rowsOf = ({ lines }: Report): Row[] =>
  lines.map(({ label, mark, amount, day, entered, note }) => ({ label: [day, say(label) + (note ? ":" : ""), note, entered && t("(entered on {day})", { day: entered })].filter(Boolean).join(" "), mark, amount: amount ? localAmount(amount) : undefined }));

const textOf = (title: string, rows: Row[]): string =>
  `${[title, ...rows.map(({ label, mark, amount }) => (amount === undefined ? `\n${label}` : `${amount.padStart(14)}  ${mark}${label}`))].join("\n")}\n`;

export function ReportPage({ view }: { view: View }): ReactNode {
  const [{ since, until }, setPeriod] = useState({ since: "", until: "" });
  const period = { since: secondsOf(since, "00:00:00"), until: secondsOf(until, "23:59:59") };
  const report = useAnswer(() => ask("report", period), [newsOf(view), since, until].join());
  const zone = report && typeof report !== "string" ? report.zone : "UTC";
  const last = until || new Date().toLocaleDateString("sv", { timeZone: zone }); // Swedish dates are those of ISO 8601
  const isTurned = since > last;
  const rows = report && typeof report !== "string" && !isTurned ? rowsOf(report) : [];
  const values = { club: view.name, since, last, zone, unit: view.unit };
  const title = since ? t("{club}, from {since} to {last} ({zone}), in {unit}", values) : t("{club}, from its founding to {last} ({zone}), in {unit}", values);
  const saveJournal = async (ending: "csv" | "journal"): Promise<void> =>
    saveFile(`journal-${last}.${ending}`, await ask("journal", { ...period, isForHledger: ending === "journal" }), ending === "csv" ? "text/csv" : "text/plain");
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
          <Form action={t("Save the journal as CSV")} look="secondary" submit={() => saveJournal("csv")} />
          <Form action={t("Save the journal for hledger")} look="secondary" submit={() => saveJournal("journal")} />
          <table className="sheet report">
            <caption>{title}</caption>
            <tbody>
              {rows.map(({ label, mark, amount }, index) => (
                <tr key={index} className={amount === undefined ? "title" : { "= ": "total", "  ": "part" }[mark]}>
                  <th scope="row" colSpan={amount === undefined ? 2 : 1}>
                    <span className="mark">{mark}</span>
                    <Note text={label} />
                  </th>
                  {amount !== undefined && <td>{amount}</td>}
                </tr>
              ))}
            </tbody>
          </table>
          <Link press={() => go({ name: "form", kind: "zone" })}>{t("Time zone")}</Link>
        </>
      )}
    </Page>
  );
}
