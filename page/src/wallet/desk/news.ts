// SPDX-License-Identifier: Apache-2.0
import type { View } from "#messages/wallet";

/** Changes whenever the books may have. It stays the same while the wallet reads blocks, or each page of payments would cost one more answer. */
export const newsOf = ({ state, progress, history }: View): string =>
  state === "catching_up" || state === "scanning" ? state : [state, progress.checked, history[0]?.id, history[0]?.status].join();
