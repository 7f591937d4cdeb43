// SPDX-License-Identifier: Apache-2.0
import { Component, useCallback, useState, type ReactNode } from "react";
import { t } from "./language/language";
import { rich } from "./language/rich";

interface Props {
  /** What the children are, as the beginning of a sentence: "The time line". Without it, they are the whole page. */
  name?: string;
  /** The children are tried again when this changes. */
  shows?: unknown;
  /** Of a part that can be closed, such as a dialog. */
  close?: () => void;
  children: ReactNode;
}

interface State {
  error: string | null;
}

/** Keeps an error of its children from the rest of the page: says in their place what failed, and offers a way on. */
export class Boundary extends Component<Props, State> {
  override state: State = { error: null };

  static getDerivedStateFromError(error: unknown): State {
    return { error: String(error) };
  }

  override componentDidUpdate(before: Props, { error }: State): void {
    if (error !== null && before.shows !== this.props.shows) this.retry();
  }

  override render(): ReactNode {
    const { name = t("This page"), close, children } = this.props;
    if (this.state.error === null) return children;
    return (
      <section className={close ? "card failed problem" : "card failed"} role="alert">
        <h2>{t("{part} cannot be shown", { part: name })}</h2>
        <p>{rich("This is a bug in Bezant: {error}", { error: <code>{this.state.error}</code> })}</p>
        <p className="problem-buttons">
          <button type="button" className="primary" onClick={close ?? this.retry}>
            {close ? t("Close") : t("Try again")}
          </button>
          <button type="button" onClick={() => location.reload()}>
            {t("Reload the page")}
          </button>
        </p>
      </section>
    );
  }

  private readonly retry = (): void => this.setState({ error: null });
}

/** Does some work, and hands its error to a boundary. */
export type Attempt = (work: () => void) => void;

/** For work that React does not call, such as drawing in a frame. Its error would otherwise reach no boundary. */
export function useAttempt(): Attempt {
  const [failure, fail] = useState<{ error: unknown } | null>(null);
  if (failure) throw failure.error;
  return useCallback((work) => {
    try {
      work();
    } catch (error) {
      fail({ error });
    }
  }, []);
}
