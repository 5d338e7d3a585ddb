// Explores a program for a coding agent, with a time limit for the whole call.

import { join } from 'node:path';
import { makeTracesFolder, traceNameOf } from '../../host/traces/tracesFolder.ts';
import { defaultRuns, type ExplorationReport } from '../../model/schedule/report.ts';
import { scheduleExtension } from '../../model/schedule/scheduleFile.ts';
import { defaultExploreSeconds, type ToolInputs } from '../../protocol/agentTools.ts';
import { watchCancelation } from '../explore/cancelation.ts';
import { explorationMarkdown } from '../explore/explorationText.ts';
import { exploreCommand } from '../explore/exploreCommand.ts';
import { joinBlocks, section } from '../output/markdownText.ts';
import { commandOf, outputBlock, type ToolOptions } from './recordProgram.ts';

/** Returns Markdown. @throws HostError if the program can't be started */
export async function exploreProgram(input: ToolInputs['explore'], { tracesFolder, installation }: ToolOptions): Promise<string> {
  const { runs = defaultRuns, seed = 0, jobs = null, timeoutSeconds = defaultExploreSeconds } = input;
  const command = commandOf(input);
  makeTracesFolder(tracesFolder);
  // With the process id, because several calls can start in the same second.
  const out = join(tracesFolder, `${traceNameOf(input.command[0], new Date())}-${process.pid}${scheduleExtension}`);
  const timeLimit = AbortSignal.timeout(timeoutSeconds * 1000);
  const signal = AbortSignal.any([await watchCancelation(), timeLimit]);
  const limits = { maxRuns: runs, searchMs: null, limitMs: null, signal };
  const report = await exploreCommand(
    { ...command, ...limits, seed, jobs, out, isInPlace: false, recordsTimelines: true, onProgress: () => undefined },
    installation,
  );
  return joinBlocks(
    report.isCanceled && timeLimit.aborted ? timeLimitText(report, seed) : '',
    explorationMarkdown(report),
    section('End of the output', outputBlock(outputOf(report))),
  );
}

function timeLimitText({ kind, runs }: ExplorationReport, seed: number): string {
  const canContinue = kind === 'noFailure' && runs > 1;
  return `The search was stopped at the time limit. ${canContinue ? `To continue it, pass seed ${seed + runs}.` : 'For a complete answer, increase timeoutSeconds.'}`;
}

function outputOf(report: ExplorationReport): string {
  if (report.kind === 'noFailure') return '';
  return report.kind === 'failure' ? report.failure.output : report.output;
}
