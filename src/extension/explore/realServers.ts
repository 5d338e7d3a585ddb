// Searches and replays that reach a real server: the user's command that resets it, and the question whether to go on.

import * as vscode from 'vscode';
import type { OutsideServer } from '../../model/schedule/servers.ts';
import { describeServers } from '../../report/outsideServers.ts';
import type { Program } from '../program.ts';
import { readSettings } from '../settings.ts';

/** The options for `explore` and `replay`, from the current setting. */
export function resetOptions({ folder }: Program): readonly string[] {
  const { exploreReset } = readSettings(folder?.uri);
  return exploreReset === '' ? [] : ['--reset', exploreReset];
}

/** Resolves to whether the search may go on. */
export async function confirmServers(servers: readonly OutsideServer[], hasReset: boolean): Promise<boolean> {
  const goOn = vscode.l10n.t('Continue the Search');
  const setReset = vscode.l10n.t('Set a Reset Command');
  const consequence = hasReset
    ? vscode.l10n.t('Each run does that again, after your reset command.')
    : vscode.l10n.t('Each run does that again, and nothing undoes it.');
  const choice = await vscode.window.showWarningMessage(
    vscode.l10n.t('Run this program many more times against a real server?'),
    { modal: true, detail: [...describeServers(servers), consequence].join('\n') },
    ...(hasReset ? [goOn] : [goOn, setReset]),
  );
  if (choice === setReset) void vscode.commands.executeCommand('workbench.action.openWorkspaceSettings', 'traceConcurrency.explore.reset');
  return choice === goOn;
}
