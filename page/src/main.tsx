// SPDX-License-Identifier: Apache-2.0
import "./style.css";
import { App } from "./app";
import { Navigation } from "./navigation";
import { openRoot } from "./root";
import { Session } from "./session";

const show = openRoot();
const session = new Session();
const navigation = new Navigation(session);
void navigation.open();
window.addEventListener("pagehide", (event) => {
  // A page that the browser keeps may be shown again.
  if (!event.persisted) session.close();
});
show(<App session={session} navigation={navigation} />);
