// Runs a command once with copies of its requests, and judges the trace.

import { existsSync } from 'node:fs';
import { ownLineOf } from '../../analysis/attempts/effectLines.ts';
import type { Finding } from '../../analysis/findings/finding.ts';
import { collectFindings } from '../../analysis/rules/collectFindings.ts';
import { findDoubledEffects } from '../../analysis/trials/copyEffects.ts';
import { judgeRoutes, namesOf } from '../../analysis/trials/routeVerdicts.ts';
import { onlyRacesNote, trialsOf } from '../../analysis/trials/trials.ts';
import { HostError } from '../../host/errors.ts';
import { prepareOutputPath, saveTrace } from '../../host/explore/savedFailure.ts';
import { ScheduledCommand } from '../../host/explore/scheduledCommand.ts';
import { replayRun } from '../../host/traces/loadTrace.ts';
import { readRecordedRun } from '../../host/traces/readRecordedRun.ts';
import type { DuplicationReport, RouteVerdict } from '../../model/schedule/duplicationReport.ts';
import type { ScheduledRun } from '../../model/schedule/schedule.ts';
import { forAudience } from '../../model/texts/audience.ts';
import { translatableText } from '../../model/texts/translatableText.ts';
import { endOfRun, maxLoadedRecords } from '../../model/trace/excerpt.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { translateText } from '../../text/translate.ts';
import { createCheckReport, type ReportedFinding } from '../check/checkReport.ts';
import type { Installation } from '../installation.ts';
import { unlessCanceled } from './cancelation.ts';
import { type GuardedRequest, reportGuardedRuns } from './guardedRuns.ts';
import { Saving } from './saving.ts';

export interface DuplicationRequest extends GuardedRequest {
  readonly onOutput: (text: string) => void;
}

export interface DuplicationResult extends DuplicationReport {
  /** The errors and warnings of the rule `read-await-write`. */
  readonly findings: readonly ReportedFinding[];
}

/** Null if the signal has aborted before the program started. @throws HostError, also if the program has ended without a request */
export async function runDuplicated(request: DuplicationRequest, { preload, scheduler }: Installation): Promise<DuplicationResult | null> {
  const { cwd, signal, onOutput } = request;
  const path = prepareOutputPath('trace', cwd, request.out, request.command[0]);
  const command = new ScheduledCommand({ ...request, preload, scheduler });
  try {
    // The result is read from the trace, so that is recorded where a full or read-only project can't lose it.
    const temporary = command.newTracePath();
    const run = await unlessCanceled(command.duplicate(temporary, onOutput), signal);
    if (!existsSync(temporary)) {
      if (run === null) return null;
      throw new HostError('OUTPUT_UNWRITABLE', `${temporary}: expected the trace of the run, but it could not be written`);
    }
    const saving = new Saving();
    const isSaved = saving.save(path, () => saveTrace(temporary, path));
    return { ...judge(isSaved ? path : temporary, run, command, request), trace: path, unsaved: saving.problem };
  } finally {
    await command.dispose();
  }
}

function judge(path: string, run: ScheduledRun | null, command: ScheduledCommand, request: DuplicationRequest): DuplicationResult {
  const recorded = readRecordedRun(path);
  const trace = replayRun(path, endOfRun(recorded, maxLoadedRecords));
  const routes = judgeRoutes(trace, collectFindings(trace).filter(isRace)).map((route) => withRepeats(trace, route));
  if (routes.length === 0 && run !== null && command.refused.length === 0) {
    const problem = `expected the command to start an HTTP server in Node.js that gets a request through a socket, which app.inject() does not use, but it ended (${run.ended}) without one`;
    const hasFailedInCopy = run.ended !== 0 && !request.isInPlace;
    const inPlace = forAudience({
      terminal: 'if it needs files outside this folder, add --in-place',
      editor: 'if it needs files outside this folder, turn on traceConcurrency.explore.inPlace',
    });
    const startServer = forAudience({ terminal: 'to start the server too, use --start', editor: 'run the file that starts the server' });
    const advice = hasFailedInCopy ? inPlace : startServer;
    throw new HostError('INPUT_MISSING', `${problem}; ${advice}`);
  }

  const { findings, missing } = createCheckReport(trace, recorded.damage, { isBrief: true });
  return {
    version: 1,
    findings: findings.filter(isRace),
    routes,
    ...reportGuardedRuns(command, request),
    missing: missing.filter((text) => text !== onlyRacesNote),
    isCanceled: run === null,
    trace: path,
  };
}

function withRepeats(trace: Trace, route: RouteVerdict): RouteVerdict {
  const trials = trialsOf(trace).filter(
    ({ first }) => first.requests.length > 0 && namesOf(trace, first.requests[0]!).includes(route.name),
  );
  const sentences = trials
    .flatMap(findDoubledEffects)
    .map(({ name, lines }) => ({ message: translateText(translatableText('{0}', name)), place: ownLineOf(trace, lines) }));
  const repeats = [...new Map(sentences.map((sentence) => [JSON.stringify(sentence), sentence])).values()];
  return repeats.length === 0 ? route : { ...route, repeats };
}

function isRace({ rule, severity }: Pick<Finding, 'rule' | 'severity'>): boolean {
  return rule === 'read-await-write' && severity !== 'information';
}
