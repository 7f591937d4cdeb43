// SPDX-License-Identifier: Apache-2.0
/** A state that React follows with useSyncExternalStore. */
export class Store<State> {
  protected current: State;
  private readonly listeners = new Set<() => void>();

  constructor(first: State) {
    this.current = first;
  }

  readonly state = (): State => this.current;

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  };

  protected change(state: Partial<State>): void {
    this.current = { ...this.current, ...state };
    for (const listener of this.listeners) listener();
  }
}
