// Lets the user choose the invariants of a cluster: the file beside its program, and ready-made ones with the names of its variables.

import * as vscode from 'vscode';
import { expectationForms, parseTypedExpectation } from '../../explore/cluster/expectations.ts';
import { invariantsFileOfProgram } from '../editor/invariantsFile.ts';
import type { Program } from '../program.ts';
import { readSettings } from '../settings.ts';
import type { ClusterChecks } from './clusterResult.ts';

interface CheckItem extends vscode.QuickPickItem {
  readonly origin: 'file' | 'earlier' | 'form';
}

/** Resolves to undefined if the user cancels. `memory` keeps the choice for the next time. */
export async function chooseChecks(program: Program, memory: vscode.Memento): Promise<ClusterChecks | undefined> {
  const key = `expectations ${JSON.stringify([program.cwd, ...program.args])}`;
  const file = invariantsFileOfProgram(program)?.path ?? null;
  const meanings = [
    vscode.l10n.t('No two nodes have this value at once'),
    vscode.l10n.t('At most one node has this value for each value of a second variable, such as one leader per term'),
    vscode.l10n.t('Exactly one node has this value when the faults are over'),
    vscode.l10n.t('All nodes agree on this variable when the faults are over'),
    vscode.l10n.t('No node has one value while another node has the other'),
  ];
  const items: readonly CheckItem[] = [
    ...(file === null ? [] : [{ origin: 'file', label: vscode.workspace.asRelativePath(file), picked: true } as const]),
    ...memory.get<readonly string[]>(key, []).map((label) => ({ origin: 'earlier', label, picked: true }) as const),
    ...expectationForms.map((form, at) => ({ origin: 'form', label: `${form}…`, detail: meanings[at]! }) as const),
  ];
  const picked = await vscode.window.showQuickPick(items, {
    canPickMany: true,
    ignoreFocusOut: true,
    title: vscode.l10n.t('Invariants of {0}', program.name),
    placeHolder: vscode.l10n.t('Select the invariants to check. Uncaught errors always count as failures.'),
  });
  if (picked === undefined) return undefined;
  const expectations = new Set<string>();
  for (const { origin, label } of picked.filter((item) => item.origin !== 'file')) {
    const text = origin === 'form' ? await enterNames(label.slice(0, -1), program) : label;
    if (text === undefined) return undefined;
    expectations.add(text);
  }
  await memory.update(key, [...expectations]);
  return { invariants: picked.some(({ origin }) => origin === 'file') ? file : null, expectations: [...expectations] };
}

async function enterNames(form: string, { folder }: Program): Promise<string | undefined> {
  const { stateFields } = readSettings(folder?.uri).fields;
  const [first] = parseTypedExpectation(form)!.fields;
  const start = form.indexOf(first!);
  const prompt = vscode.l10n.t('Replace the variables and values with those of your program.');
  const text = await vscode.window.showInputBox({
    value: form,
    valueSelection: [start, start + first!.length],
    prompt: stateFields.length === 0 ? prompt : `${prompt} ${vscode.l10n.t('Its states: {0}.', stateFields.join(', '))}`,
    ignoreFocusOut: true,
    validateInput: (value) => (parseTypedExpectation(value) === null ? vscode.l10n.t('Keep the form "{0}".', form) : null),
  });
  return text === undefined ? undefined : parseTypedExpectation(text)!.name;
}
