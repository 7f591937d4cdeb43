// SPDX-License-Identifier: Apache-2.0
// Says what an order will do, and does it after a tap.
import { useState, type ReactNode } from "react";
import type { Desk, DeskOrder, DeskStep } from "#messages/desk";
import type { Phrase } from "#messages/run";
import type { View } from "#messages/wallet";
import { t } from "../../language/language";
import { say } from "../../language/say";
import { home, replace, replaceIfShown } from "../navigation";
import { Alert, Code, errorText, Form, grouped, Link, Page, Password } from "../parts";
import { isPending } from "../requests";
import { Picture } from "../screens/payee";
import { Problems } from "../screens/state";
import { ask } from "../wallet";
import { useAnswer } from "./parts";
import type { DeskScreen } from "./screens";

type OrderScreen = DeskScreen & { name: "order" };

const Sentences = ({ all }: { all: Phrase[] }): ReactNode => all.map((each, index) => <p key={index} className={index === 0 ? "first-sentence" : ""}>{say(each)}</p>);

export function Identity({ address }: { address: string }): ReactNode {
  return (
    <p className="card who small">
      <Picture address={address} />
      <Code text={grouped(address)} />
    </p>
  );
}

/** Offers what the treasurer probably does next. */
function Done({ order: { kind, members, code }, said, desk }: { order: DeskOrder; said: Phrase[]; desk: Desk | null }): ReactNode {
  const added = kind === "add" ? desk?.members.find(({ address }) => address === code) : undefined;
  const list = ({ price: "bar", bar: "bar", charge: "dues", tickOff: "dues" } as Record<string, "bar" | "dues" | undefined>)[kind];
  const back = list ? { name: list } : members?.length === 1 ? ({ name: "member", member: members[0] } as const) : home;
  return (
    <Page title={t("Done")}>
      <section className="card receipt safe stack" role="status">
        <p className="when">{t("✓ It is final.")}</p>
        {said.length > 0 ? <Sentences all={said.slice(0, kind === "moveIn" ? 2 : 1)} /> : <p>{t("This was done already, and is not done again.")}</p>}
      </section>
      {kind === "topUp" && <p className="soft small">{t("To undo a wrong top-up, use “Cash out”.")}</p>}
      {added && (
        <button type="button" className="primary" onClick={() => replace({ name: "form", kind: "topUp", member: added.id })}>
          {t("Top up {name}", { name: added.name })}
        </button>
      )}
      <button type="button" className={added ? "" : "primary"} onClick={() => replace(back)}>
        {t("Go on")}
      </button>
    </Page>
  );
}

function Question({ screen: { order, isSent }, view }: { screen: OrderScreen; view: View }): ReactNode {
  const [failures, setFailures] = useState<string[]>([]);
  const [isBusy, setBusy] = useState(false);
  // A scanned link can fill in the successor, so the whole reserve must not move by the taps that add a member.
  const needsPassword = order.kind === "handOver" && Boolean(order.code);
  const finish = (done: Phrase[], { address }: DeskStep): void => replaceIfShown(order, { name: "order", order: { ...order, code: address }, done });
  const step = useAnswer(() => ask("deskStep", order).then((next) => (next.isDone && finish([], next), next)), `${failures.length}`);
  const agree = async (agreed: DeskStep, password: string): Promise<void> => {
    if (needsPassword) await ask("openDesk", { password });
    setBusy(true);
    replaceIfShown(order, { name: "order", order, isSent: true });
    await ask("deskOrder", { ...order, head: agreed.head, warnings: agreed.warnings.length }).then(
      () => finish(agreed.says, agreed),
      (error: unknown) => (setFailures([...failures, errorText(error)]), setBusy(false)),
    );
  };
  const mustWait = view.history.some((entry) => entry.isOutgoing && isPending(entry));
  return (
    <Page title={t("Is this right?")}>
      {failures.length > 0 && failures.at(-1) !== step && <Alert>{failures.at(-1)}</Alert>}
      {typeof step === "string" && <Alert>{step}</Alert>}
      {step && typeof step !== "string" && (
        <Form action={t("Yes, do it")} submit={(typed) => agree(step, typed("password"))}>
          <section className="card stack">
            <Sentences all={step.says} />
          </section>
          {step.address && <Identity address={step.address} />}
          {step.warnings.map((each, index) => (
            <Alert key={index}>{say(each)}</Alert>
          ))}
          {needsPassword && <Password />}
        </Form>
      )}
      <Problems view={view} isPaying />
      {mustWait && <p role="status">{isSent ? t("This is not final yet. Do not enter it again.") : t("An earlier payment is not final yet, so the desk waits.")}</p>}
      {!isBusy && !(isSent && mustWait) && <Link press={() => history.back()}>{t("No, go back")}</Link>}
    </Page>
  );
}

export function OrderPage({ screen, view, desk }: { screen: OrderScreen; view: View; desk: Desk | null }): ReactNode {
  return screen.done ? <Done order={screen.order} said={screen.done} desk={desk} /> : <Question screen={screen} view={view} />;
}
