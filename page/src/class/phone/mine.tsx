// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import { numberText, plural, t } from "../../language/language";
import { richPlural } from "../../language/rich";
import { amountText } from "../../moment";
import { ignoreRepeatedClick } from "../../single_click";
import { shareText } from "../../texts";
import { Hash, Line, paymentsText, type ScreenProps, useActing } from "./parts";

/** The mean number of attempts for a hash that is not above this target. */
const attemptsFor = (target: string): number => Math.round(2 ** 48 / parseInt(target.slice(0, 12), 16));

export function MineScreen(props: ScreenProps): ReactNode {
  const { view, status } = props;
  const { search } = props.ledger;
  const [act, alert] = useActing(props);
  const perSecond = numberText(status.rate / 1000, { maximumSignificantDigits: 2 });
  const pace = { perSecond, share: shareText(status.share / 1000) };
  const { height, payments, fees } = search;
  return (
    <>
      <section className="card">
        <p>
          {richPlural("<b>{count}</b> attempt at this block", "<b>{count}</b> attempts at this block", search.count, { b: (text) => <span className="figure">{text}</span> })}
        </p>
        <p className="soft small">
          {t("One in {attempts} fits.", { attempts: attemptsFor(search.target) })}{" "}
          {view.isMining
            ? t("Steady mining makes {perSecond} a second, which is {share} of the class's hash rate.", pace)
            : t("Steady mining would make {perSecond} a second, which is {share} of the class's hash rate.", pace)}
        </p>
        <div className="buttons">
          <button type="button" disabled={view.isMining} onClick={() => act({ kind: "attempt" })}>
            {t("Try one nonce")}
          </button>
          <button type="button" className="primary" onClickCapture={ignoreRepeatedClick} onClick={() => act({ kind: "mine", isOn: !view.isMining })}>
            {view.isMining ? t("Stop mining") : t("Mine steadily")}
          </button>
        </div>
        {alert}
      </section>
      <ul className="card lines attempts" aria-label={t("Attempts")}>
        <Line left={t("The hash must be below")}>
          <Hash hash={search.target} />
        </Line>
        {search.latest.map(({ nonce, hash }) => (
          <Line key={nonce} left={<code>{t("nonce {nonce}", { nonce: `${nonce}` })}</code>}>
            <Hash hash={hash} /> <span className="soft">{t("too high")}</span>
          </Line>
        ))}
        {search.best && (
          <Line left={<code>{t("best: {nonce}", { nonce: `${search.best.nonce}` })}</code>}>
            <Hash hash={search.best.hash} /> <span className="soft">{t("too high")}</span>
          </Line>
        )}
      </ul>
      <section className="card">
        <h2>
          {view.secretHeight === undefined ? t("Your block {height}", { height }) : t("Your secret block {height}", { height })}
        </h2>
        <ul className="lines">
          <Line left={t("previous")}>
            <Hash hash={search.previous} />
          </Line>
          <Line left={t("it contains")}>
            {fees > 0
              ? plural("{count} payment, with {fees} in fees", "{count} payments, with {fees} in fees", payments, { fees: amountText(fees) })
              : paymentsText(payments)}
          </Line>
          <Line left={t("it gives you")}>{amountText(search.reward)} BZT</Line>
        </ul>
      </section>
    </>
  );
}
