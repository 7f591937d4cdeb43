// SPDX-License-Identifier: Apache-2.0
import type { ModuleAnswer, ModuleName } from "../../src/wallet/requests";
import type { Module } from "../../src/wallet/worker/module";

/** Tests leave out members of requests, for which the module has defaults. */
export interface LooseModule extends Omit<Module, "ask"> {
  ask<Each extends ModuleName>(name: Each, request?: object): ModuleAnswer<Each>;
}
