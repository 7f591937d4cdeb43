// SPDX-License-Identifier: Apache-2.0
// The first step of part 3: the student signs a payment, changes its amount, and sees the signature break.
import type { ReactNode } from "react";
import { useCalculation } from "../../calculation";
import { localAmount, t } from "../../language/language";
import { MainButton } from "../controls";
import { Hash } from "../drawings/block";
import { Face } from "../drawings/face";
import { Actor, Signature, Thing } from "../drawings/things";
import { amountAdvice, AmountField, changedAmount, LedgerLine, typedAmount } from "../pictures/ledger";
import type { Step, StepProps } from "../step";
import { Task } from "../task";
import { bezants, bob, you } from "../world";
import { threeBlocks } from "./bank";

const line = { payer: you, payee: bob, amount: localAmount("3.00") };

/** The answer is the amount that stands on the signed payment. */
function Sign({ run, answer, give }: StepProps): ReactNode {
  const isSigned = answer !== undefined;
  const amount = typedAmount(answer ?? line.amount);
  const signing = useCalculation(run, "sign", isSigned ? { ...line, amount: bezants(3), signer: you } : null);
  const signature = signing.answer?.signature;
  const check = useCalculation(run, "verify", signature && amount !== null ? { ...line, amount, signature } : null);
  const fits = check.answer?.fits;
  const task = isSigned
    ? { title: t("Now change the amount"), text: t("Anybody can check your signature with your public key. Could Bob give himself more?"), hint: t("Click the amount in the box, and type another one.") }
    : { title: t("Sign a payment"), text: t("Without a bank, who says that a payment is yours? Your signature does. Only your secret key can make it."), hint: t("Press “{button}”.", { button: t("Sign with your key") }) };
  return (
    <Task
      {...task}
      text={amount === null ? amountAdvice : task.text}
      isBusy={isSigned && amount !== null && !check.isCurrent}
      failure={signing.failure ?? check.failure}
      advance={() => give(isSigned ? localAmount("9.00") : line.amount)}
      reply={fits === false && { title: t("The signature breaks"), text: t("It fits only the payment that you signed. Another amount needs a new signature, and so your secret key.") }}
      picture={
        <div className="trio">
          <Actor caption={t("Your secret key")}>
            <Face who={you} mood={fits ? "glad" : "calm"} />
            <Thing name="key" />
          </Actor>
          <div className="sheet cheque">
            <LedgerLine line={line}>{isSigned ? <AmountField value={answer} change={give} /> : undefined}</LedgerLine>
            <div className="signed">{signature && <Signature digits={signature} isBroken={fits === false} />}</div>
            <p className="ledger-line soft">
              <span>{t("signature")}</span> {signature && <Hash hash={signature} look={fits === false ? "refused" : ""} />}
            </p>
          </div>
          <Actor caption={fits === undefined ? t("Bob waits") : fits ? t("✓ It fits") : t("✕ It does not fit")}>
            <Face who={bob} mood={fits === undefined ? "unsure" : fits ? "glad" : "shocked"} />
          </Actor>
        </div>
      }
    >
      {!isSigned && <MainButton label={t("Sign with your key")} press={() => give(line.amount)} />}
    </Task>
  );
}

export const sign: Step = {
  name: "sign",
  choice: threeBlocks,
  View: Sign,
  deed: (answers) => changedAmount(answers.sign, line.amount) !== null && t("Broke a signature"),
  badge: { thing: "key" },
};
