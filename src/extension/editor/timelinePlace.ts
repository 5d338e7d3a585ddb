// The two places of a timeline: an editor tab, and the view in the panel.

import type * as vscode from 'vscode';

export interface TimelinePlace {
  readonly kind: 'tab' | 'panel';
  readonly webview: vscode.Webview;
  /** Fires when the place stops showing this trace. */
  readonly onDidClose: vscode.Event<void>;
  /** Fires when the user turns to this place. */
  readonly onDidActivate: vscode.Event<void>;
  /** Undefined in the panel. */
  column(): vscode.ViewColumn | undefined;
  reveal(preserveFocus: boolean): void;
  showTitle(title: string): void;
  toggleMaximized(): Thenable<unknown>;
  /** Called with the heights of the page and of the window when the page has started. */
  onMeasured?(heightPx: number, windowHeightPx: number): void;
}
