// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import type { Payment } from "#messages/run";
import { shortened, totalOf } from "../chain/owners";
import { amountText } from "../moment";
import { useUnit } from "../unit";
import { linkToPayment } from "./selection";

/** The payment in the list of its block, with all that it creates: what of that is change, only the payer knows. */
export function PaymentLine({ payment, block }: { payment: Payment; block: string }): ReactNode {
  const { unit, isOwnUnit } = useUnit();
  return (
    <li>
      <a href={linkToPayment(payment.id, block)} title={payment.id}>
        <code>{shortened(payment.id)}</code>
      </a>
      <span>{amountText(totalOf(payment.outputs))} {unit}</span>
      {!isOwnUnit && <span className="soft">fee {amountText(payment.fee)}</span>}
    </li>
  );
}
