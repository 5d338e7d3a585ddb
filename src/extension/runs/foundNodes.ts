// Remembers the instances that a run has found instead of `auto`, so that later runs start the program only once.

import * as vscode from 'vscode';
import { autoInstances } from '../../model/trace/survey.ts';
import { choose } from '../choices.ts';
import type { OpenedTraces } from '../editor/openedTrace.ts';
import { changeChoices } from '../fields/programChoices.ts';
import type { ActiveRun } from './activeRun.ts';
import { readOverview } from './runAgainMenu.ts';

let remembered: Promise<void> = Promise.resolve();

export function rememberFoundNodes({ program, file, ended }: ActiveRun, traces: OpenedTraces, memory: vscode.Memento): void {
  const remember = async (hasTrace: boolean): Promise<void> => {
    const overview = hasTrace ? await readOverview(traces, vscode.Uri.file(file)) : null;
    const { instances = [], included = [] } = overview?.fields ?? {};
    const found = instances.filter((name) => name !== autoInstances);
    await changeChoices(program, memory, { on: [], off: choose('instances', [autoInstances]) });
    await changeChoices(program, memory, { on: [...choose('instances', found), ...choose('include', included)] });
  };
  void ended.then(({ trace }) => {
    remembered = remember(Boolean(trace));
  });
}

/** Run Again starts the next run as soon as the last one has ended, while its trace is still being read. */
export function whenNodesAreRemembered(): Promise<void> {
  return remembered;
}
