// Shows the findings of an active run in the Problems panel and the list of runs, during the run or after it.

import { existsSync } from 'node:fs';
import * as vscode from 'vscode';
import type { Finding } from '../../analysis/findings/finding.ts';
import { runFolderOf } from '../../host/traces/traceOnDisk.ts';
import { manifestFileName } from '../../model/contract/launch.ts';
import type { OpenedTraces } from '../editor/openedTrace.ts';
import { readRepeatedly } from '../findings/followFindings.ts';
import type { Problems } from '../findings/problems.ts';
import type { Settings } from '../parseSettings.ts';
import { identityOf } from '../program.ts';
import { nameOfProgram } from '../runName.ts';
import type { ActiveRun } from './activeRun.ts';
import type { RunFindings } from './runFindings.ts';

type WatchedRun = Pick<ActiveRun, 'program' | 'file' | 'isOver'> & Readonly<Record<'visible' | 'ended', Promise<unknown>>>;

interface FindingsDependencies {
  readonly traces: OpenedTraces;
  readonly problems: Problems;
  readonly runFindings: RunFindings;
}

/** Resolves to all findings when they are shown, and to none if there is no trace. Rejects if the trace can't be read. */
export async function watchFindings(
  activeRun: WatchedRun,
  when: Settings['findings'],
  { traces, problems, runFindings }: FindingsDependencies,
): Promise<readonly Finding[]> {
  const run = { program: identityOf(activeRun.program), name: nameOfProgram(activeRun.program), trace: vscode.Uri.file(activeRun.file) };
  const show = problems.follow(run, () => !activeRun.isOver);
  if (when === 'never') return [];
  await (when === 'whileRunning' ? activeRun.visible : activeRun.ended);
  if (!traceExists(activeRun.file)) return [];
  let shown = '';
  let last: readonly Finding[] = [];
  const { done } = readRepeatedly(traces.acquire(run.trace), async (source) => {
    const { tally } = await source.overview();
    // Before the findings, so that they cover each call that has put them to the test.
    const needsStory = Boolean(tally?.served.length) && runFindings.awaitsRecurrence();
    const exercised = needsStory ? (await source.runStory()).exercised : undefined;
    const findings = await source.findings();
    const now = JSON.stringify(findings.map((finding) => ({ ...finding, evidence: null })));
    if (now !== shown) show(findings);
    runFindings.set(activeRun.file, findings, await source.overview(), exercised);
    shown = now;
    last = findings;
  });
  await done;
  return last;
}

function traceExists(file: string): boolean {
  return existsSync(file) || existsSync(`${runFolderOf(file)}/${manifestFileName}`);
}
