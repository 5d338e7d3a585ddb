// Clicks each link and button of the page with the result of a search, and expects an effect that the user can see.

import { expect } from 'vitest';
import { until } from './prompts.ts';

/** An error or a notification is no such effect. */
function sightOf(w) {
  return JSON.stringify({
    questions: w.unseen.filter(({ kind, modal }) => modal || ['pick', 'input', 'save'].includes(kind)).length,
    processes: w.played.length,
    terminals: w.vscode.window.terminals.length,
    sessions: w.debug.sessions.length,
    tabs: w.tabs().flat(),
    comparisons: w.calls('traceConcurrency.compareTraces').length,
    faultsShown: w.panelView()?.webview.received.filter(({ kind }) => kind === 'showFault').length,
  });
}

/** Declines each question and cancels each search, so that the page stays. `expected`: labels that must be among the links. */
export async function clickEachLink(w, expected: readonly string[]): Promise<void> {
  const { links } = w.result();
  expect(links.map(({ label }) => label)).toEqual(expect.arrayContaining(expected));
  for (const { label, click } of links) {
    await w.vscode.commands.executeCommand('workbench.action.closeAllEditors');
    const before = sightOf(w);
    let hasEnded = false;
    void click().then(() => (hasEnded = true));
    await until(
      () => sightOf(w) !== before,
      () => `"${label}" has no effect`,
    );
    await until(() => {
      expect(w.unseen.filter(({ kind }) => kind === 'error')).toEqual([]);
      for (const prompt of w.unseen.splice(0)) prompt.answer();
      for (const search of w.played.splice(0)) search.end(undefined, 130);
      return hasEnded;
    });
  }
}
