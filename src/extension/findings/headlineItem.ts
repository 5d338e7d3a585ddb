// Shows the most important finding of the last run in the status bar.

import * as vscode from 'vscode';
import type { Severity } from '../../analysis/findings/finding.ts';
import type { Problem } from './problem.ts';

const icons: Readonly<Record<Severity, string>> = { error: 'error', warning: 'warning', information: 'lightbulb' };
const maxLength = 70;

export function showHeadline(item: vscode.StatusBarItem, problem: Problem | undefined): void {
  if (problem === undefined) {
    item.hide();
    return;
  }
  const { message } = problem.diagnostic;
  const short = message.length > maxLength ? `${message.slice(0, maxLength - 1)}…` : message;
  item.name = vscode.l10n.t('Most Important Finding');
  item.text = `$(${icons[problem.finding.severity]}) ${short.replaceAll(/\s+/g, ' ').replaceAll('$(', '\\$(')}`;
  item.tooltip = message;
  item.command = problem.show;
  item.show();
}
