// Remembers what the runs of one program record, as the differences from the settings.

import { resolve } from 'node:path';
import * as vscode from 'vscode';
import { recordingOptions } from '../../model/contract/runOptions.ts';
import { maskCommand } from '../../model/texts/secrets.ts';
import { maxNameLength, maxValueFields } from '../../model/trace/nodes.ts';
import { type Choice, isAmong, recordingOf, valuesOf } from '../choices.ts';
import type { Program } from '../program.ts';
import { readSettings, settingsSection, showWithSetting, withRealPaths } from '../settings.ts';

export interface ChoiceChange {
  readonly on: readonly Choice[];
  readonly off?: readonly Choice[];
}

/** A file is the same program with any arguments. */
function keyOf({ kind, cwd, args }: Program): string {
  return `choices ${JSON.stringify([cwd, ...(kind === 'program' ? [resolve(cwd, args[0]!)] : maskCommand(args))])}`;
}

/** What the next run records. The program's own choices come first, because the first state is the band. */
export function choicesOf(program: Program, memory: vscode.Memento): readonly Choice[] {
  return apply(memory.get<ChoiceChange>(keyOf(program), { on: [] }), program);
}

function apply({ on, off = [] }: ChoiceChange, { cwd, folder }: Program): readonly Choice[] {
  return [...withRealPaths(on, cwd), ...readSettings(folder?.uri).choices.filter((choice) => !isAmong(off, choice))];
}

/** Resolves to false, and remembers nothing, after showing why no run could record these choices. */
export async function changeChoices(program: Program, memory: vscode.Memento, { on, off = [] }: ChoiceChange): Promise<boolean> {
  const before = memory.get<ChoiceChange>(keyOf(program), { on: [] });
  const settings = readSettings(program.folder?.uri).choices;
  const added = withRealPaths(on, program.cwd);
  const kept = before.on.filter((choice) => !isAmong(off, choice));
  const after = {
    on: [...kept, ...added.filter((choice) => !isAmong(kept, choice))],
    off: settings.filter((choice) => isAmong([...(before.off ?? []), ...off], choice) && !isAmong(added, choice)),
  };
  if (!canRecord(apply(after, program), added, program.folder)) return false;
  await memory.update(keyOf(program), after);
  return true;
}

/** Whether the new choices are possible among all of them. Says why, if not. */
export function canRecord(all: readonly Choice[], added: readonly Choice[], folder: Program['folder']): boolean {
  const { invalid, ruledOut } = recordingOf(all);
  const isNew = (option: string): boolean => valuesOf(added, option).length > 0;
  const [, obstacle] = [...ruledOut].find(([each]) => isNew(each)) ?? [];
  if (obstacle !== undefined) {
    const setting = recordingOptions[obstacle]!.setting!;
    const value = JSON.stringify(vscode.workspace.getConfiguration(settingsSection, folder?.uri).get(setting));
    showWithSetting(
      vscode.l10n.t('Your selection cannot be recorded while the setting {0} is {1}.', `${settingsSection}.${setting}`, value),
      setting,
    );
  } else if (invalid.some(isNew))
    void vscode.window.showWarningMessage(
      vscode.l10n.t(
        'Choose at most {0} names of each kind (message fields, state variables, instances), each with up to {1} characters.',
        maxValueFields,
        maxNameLength,
      ),
    );
  return obstacle === undefined && !invalid.some(isNew);
}
