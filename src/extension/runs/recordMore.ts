// The command Record More…: gives a running program full detail for a while, or runs a program again with further choices.

import * as vscode from 'vscode';
import { defaultLookNs } from '../../model/contract/levels.ts';
import { isSuggestion } from '../../protocol/editorMessages.ts';
import { formatDuration } from '../../text/format.ts';
import { type Choice, choose } from '../choices.ts';
import { lookCloserAt } from '../editor/lookCloserAt.ts';
import { choicesOf } from '../fields/programChoices.ts';
import { pathOf } from '../pathOf.ts';
import { readRunAt } from '../readRun.ts';
import { runAgainFromTrace } from './runAgain.ts';
import { readOverview, showRunAgainMenu } from './runAgainMenu.ts';
import type { RunDependencies } from './startRun.ts';

/** `suggested`: what the place of the button is about. The menu opens with that selected. It can also be options, as `--node-state role,term`. */
export async function recordMore(trace: vscode.Uri, suggested: unknown, dependencies: RunDependencies): Promise<void> {
  const { activeRuns, traces, context } = dependencies;
  const file = pathOf(trace);
  const run = readRunAt(file);
  const overview = run && (await readOverview(traces, trace));
  const suggestion = isSuggestion(suggested) ? suggested : choicesIn(suggested);

  const lacksDetailNow = run?.kind === 'unfinished' && overview !== null && overview.level !== 'full';
  if (lacksDetailNow && suggestion === undefined) {
    const way = await pickWay(activeRuns.restartable.some((active) => active.file === file));
    if (way === 'look') lookCloserAt(file);
    if (way !== 'restart') return;
  }

  await runAgainFromTrace(trace, dependencies, (program) =>
    showRunAgainMenu(program, choicesOf(program, context.workspaceState), overview, suggestion),
  );
}

function choicesIn(options: unknown): readonly Choice[] | undefined {
  if (typeof options !== 'string') return undefined;
  return [...options.matchAll(/--(message-fields|node-state) (\S+)/g)].flatMap(([, option, names]) => choose(option!, names!.split(',')));
}

/** Resolves to undefined if the user cancels. */
async function pickWay(canRestart: boolean): Promise<'look' | 'restart' | undefined> {
  const look = {
    way: 'look',
    label: vscode.l10n.t('Full detail for {0}', formatDuration(defaultLookNs)),
    description: vscode.l10n.t('the program keeps running'),
  } as const;
  const restart = {
    way: 'restart',
    label: vscode.l10n.t('Variables, packages or instances…'),
    description: vscode.l10n.t('restarts the program'),
  } as const;
  const picked = await vscode.window.showQuickPick(canRestart ? [look, restart] : [look], { title: vscode.l10n.t('Record More') });
  return picked?.way;
}
