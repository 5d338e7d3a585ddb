// Lets the user choose the kinds of faults that a search tries.

import * as vscode from 'vscode';
import { type FaultKind, faultKinds } from '../../model/kinds/faultKinds.ts';
import { faultNames } from '../../report/faultSearch.ts';
import { t } from '../../text/translate.ts';
import type { Program } from '../program.ts';

/** Resolves to undefined if the user cancels, and to an empty list for the usual kinds. `memory` keeps the choice for the next time. */
export async function chooseFaults(program: Program, memory: vscode.Memento): Promise<readonly FaultKind[] | undefined> {
  const key = `faults ${JSON.stringify([program.cwd, ...program.args])}`;
  const earlier = memory.get<readonly FaultKind[]>(key, []);
  const items = faultKinds.map((label) => ({ label, description: t(faultNames[label]), picked: earlier.includes(label) }));
  const picked = await vscode.window.showQuickPick(items, {
    canPickMany: true,
    ignoreFocusOut: true,
    matchOnDescription: true,
    title: vscode.l10n.t('Faults for {0}', program.name),
    placeHolder: vscode.l10n.t('Select the faults to try, or none for all except kill'),
  });
  if (picked === undefined) return undefined;
  const kinds = faultKinds.filter((kind) => picked.some(({ label }) => label === kind));
  await memory.update(key, kinds);
  return kinds;
}
