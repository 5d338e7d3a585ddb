// Records the steps of one outcome of a search, by replaying its schedule.

import { existsSync } from 'node:fs';
import * as vscode from 'vscode';
import { scheduleExtension } from '../../model/schedule/scheduleFile.ts';
import { claimUnused, removeOwn } from '../../ownFiles/ownFiles.ts';
import { withCancelableProgress } from '../cancelableProgress.ts';
import { plainText } from '../plainText.ts';
import { nameOfProgram } from '../runName.ts';
import { type Exploration, replayTailOf } from './exploration.ts';
import { launchCommand, prepareLauncher } from './launchSearch.ts';
import { resetOptions } from './realServers.ts';

/** What `replay` says at the end if it has repeated its recording. */
const sameOrder = /The same (?:run|failure), in the same order/;

/** Resolves to the path of the trace, or to null if it was canceled. Rejects with the words of `replay` if the run has differed. */
export async function recordOutcome(exploration: Exploration, schedule: string, context: vscode.ExtensionContext): Promise<string | null> {
  const { program } = exploration;
  const trace = `${schedule.slice(0, -scheduleExtension.length)}.ctrace`;
  if (existsSync(trace)) return trace;
  const launcher = await prepareLauncher(program, context);
  if (launcher === null) return null;

  claimUnused(trace);
  const args = ['replay', schedule, '--trace', trace, ...resetOptions(program), ...replayTailOf(exploration)] as const;
  return withCancelableProgress(plainText(vscode.l10n.t('{0} (replay)', nameOfProgram(program))), async (signal) => {
    const { child, cut, error } = launchCommand(launcher, args, undefined, false);
    signal.addEventListener('abort', cut);
    child.stdout!.resume();
    const said = await error;
    if (sameOrder.test(said.message)) return trace;
    // It would show another outcome.
    removeOwn(trace);
    if (signal.aborted) return null;
    throw said;
  });
}
