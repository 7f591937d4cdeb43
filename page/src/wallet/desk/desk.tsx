// SPDX-License-Identifier: Apache-2.0
// The treasurer's desk (docs/club.md): its first start, its lock, and which of its screens is shown.
import type { ReactNode } from "react";
import type { View } from "#messages/wallet";
import { t } from "../../language/language";
import { LanguageMenu } from "../../language/menu";
import { rich } from "../../language/rich";
import { go, home, type Screen, openNewDesk } from "../navigation";
import { Alert, Code, Form, Link, Page, Password, verbatim, type Typed } from "../parts";
import { isDeskSlot, type Opened } from "../requests";
import { OtherWallets } from "../screens/card";
import { newPassword, NewPassword } from "../screens/start";
import { Problems } from "../screens/state";
import { Forgotten } from "../screens/words";
import { ask, askToKeepStorage } from "../wallet";
import { BarPage, Signs } from "./bar";
import { CashOutPage } from "./cash_out";
import { DuesPage } from "./dues";
import { DeskForm } from "./forms";
import { DeskHome, Payments } from "./home";
import { MemberPage, Scanned } from "./member";
import { MoveIn } from "./move_in";
import { OutOfOffice } from "./office";
import { OrderPage } from "./order";
import { newsOf, useAnswer, type DeskProps } from "./parts";
import { ReportPage } from "./report";

/** Gives the screen for the link that has opened the desk. */
export function screenAtDesk({ address }: Opened, link: string): Screen {
  const code = /[#&]successor=(\w+)/.exec(link)?.[1];
  if (address) return { name: "scanned", address };
  return code ? { name: "form", kind: "handOver", code } : home;
}

export function DeskStart({ opened: { name }, isSuccessor }: { opened: Opened; isSuccessor: boolean }): ReactNode {
  const restore = async (typed: Typed): Promise<void> => {
    await ask("restore", { words: typed("words"), passphrase: "", gapLimit: 0, password: newPassword(typed) });
    askToKeepStorage();
  };
  const form = (
    <Form action={t("Open the desk")} submit={restore}>
      <p>{t("Type the twelve words that you wrote down when you founded the club or took it over. This browser keeps them under a password that you choose now.")}</p>
      <label>
        {t("Your seed phrase, word by word")}
        <textarea name="words" lang="en" rows={3} required {...verbatim} />
      </label>
      <NewPassword />
    </Form>
  );
  return (
    <Page title={name} corner={<LanguageMenu />}>
      <h2 className="lead">{t("Treasurer's desk")}</h2>
      {isSuccessor ? <p>{t("A new treasurer needs a new key, with its own password and its own twelve words.")}</p> : form}
      <button type="button" className={isSuccessor ? "primary" : ""} onClick={() => go({ name: "create" })}>
        {t("I am to be the new treasurer")}
      </button>
      {isSuccessor && <details><summary>{t("I have my twelve words already")}</summary>{form}</details>}
      <p className="soft small">
        {rich("These words hold all the club's money. Type them only if {server} is your club's address, and you trust whoever runs that machine.", { server: <Code text={location.host} /> })}
      </p>
    </Page>
  );
}

function InOffice({ screen, opened, ...props }: DeskProps & { screen: Screen; opened: Opened }): ReactNode {
  switch (screen.name) {
    case "member":
      return <MemberPage id={screen.member} {...props} />;
    case "scanned":
      return <Scanned address={screen.address} opened={opened} {...props} />;
    case "form":
      // Without a zone record, the books would count any payment of the code as cash.
      if (screen.kind === "cashOut" && props.desk.needsZone) return <DeskForm form={{ name: "form", kind: "zone" }} opened={opened} {...props} />;
      return <DeskForm key={JSON.stringify(screen)} form={screen} opened={opened} {...props} />;
    case "cashOut":
      return <CashOutPage key={screen.key} terms={screen} {...props} />;
    case "dues":
      return <DuesPage {...props} />;
    case "moveIn":
      return <MoveIn {...props} />;
    case "bar":
      return <BarPage {...props} />;
    case "signs":
      return <Signs {...props} />;
    case "payments":
      return <Payments {...props} />;
    default:
      return <DeskHome {...props} />;
  }
}

function UnlockedDesk({ screen, view, opened }: { screen: Screen; view: View; opened: Opened }): ReactNode {
  const request = { entries: view.entries, member: screen.name === "member" ? screen.member : "", forPrint: false };
  const answer = useAnswer(() => ask("desk", request).then((all) => ({ ...all, rowsOf: request.member })), [newsOf(view), request.entries, request.member].join());
  // Until the next answer, the rows may be those of another screen.
  const desk = answer && typeof answer !== "string" && answer.rowsOf !== request.member ? { ...answer, rows: [] } : answer;
  // A handover goes on when its entry has ended the office.
  if (screen.name === "order") return <OrderPage key={screen.order.key} screen={screen} view={view} desk={typeof desk === "string" ? null : desk} />;
  if (desk === null || typeof desk === "string") {
    return (
      <Page title={view.name} corner={<Link press={() => go({ name: "settings" })}>{t("Settings")}</Link>}>
        <Problems view={view} />
        {desk ? <Alert>{desk}</Alert> : <p className="soft">{t("The desk reads the club's books …")}</p>}
      </Page>
    );
  }
  if (screen.name === "report") return <ReportPage view={view} />;
  return desk.role === "treasurer" ? <InOffice screen={screen} opened={opened} desk={desk} view={view} /> : <OutOfOffice opened={opened} desk={desk} view={view} />;
}

export function OpenDesk({ isUnlocked, ...props }: { screen: Screen; view: View; opened: Opened; isUnlocked: boolean }): ReactNode {
  if (isUnlocked) return <UnlockedDesk {...props} />;
  return (
    <Page title={props.view.name} corner={<Link press={() => go({ name: "settings" })}>{t("Settings")}</Link>}>
      <h2 className="lead">{t("Treasurer's desk")}</h2>
      <Form action={t("Unlock")} submit={(typed) => ask("openDesk", { password: typed("password") })}>
        <Password />
      </Form>
      <Forgotten />
      <OtherWallets opened={{ ...props.opened, others: props.opened.others.filter(({ slot }) => isDeskSlot(slot)) }} />
      <Link press={() => openNewDesk(props.opened.network)}>{t("Another treasurer's desk")}</Link>
    </Page>
  );
}
