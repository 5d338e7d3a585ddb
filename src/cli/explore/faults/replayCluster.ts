// Repeats a simulated run, or varies it by one more fault.

import { resolve } from 'node:path';
import { checksumsOf, describeEntry, findDifference, signatureOf } from '../../../explore/cluster/compareRuns.ts';
import { doubtsOf } from '../../../explore/cluster/doubts.ts';
import { addFaults, tellMissedFaults } from '../../../explore/cluster/keepFaults.ts';
import type { ClusterRun } from '../../../explore/cluster/simulation.ts';
import type { SimulatedNode } from '../../../explore/cluster/stage.ts';
import { headlineOf } from '../../../explore/cluster/tellFailure.ts';
import { withoutDetails } from '../../../explore/run.ts';
import { isSavedAs, savedNeverSettled } from '../../../explore/savedErrors.ts';
import { findExploredCommand, prepareOutputPath } from '../../../host/explore/savedFailure.ts';
import type { CommandRequest } from '../../../host/explore/slots.ts';
import type { ParsedOptions } from '../../../host/options/parseOptions.ts';
import { UsageError } from '../../../host/options/usageError.ts';
import { attempt } from '../../../model/attempt.ts';
import type { Fault, RunRules } from '../../../model/schedule/faults.ts';
import type { ReplayReport } from '../../../model/schedule/report.ts';
import { type ClusterScheduleFile, problemOfFault } from '../../../model/schedule/scheduleFile.ts';
import { forAudience } from '../../../model/texts/audience.ts';
import { storyLines } from '../../../report/faultSearch.ts';
import { doubtLines } from '../../../report/reportLines.ts';
import { formatCount } from '../../../text/format.ts';
import { translateText } from '../../../text/translate.ts';
import { exitAfterOutput } from '../../arguments/invariantsOption.ts';
import { exitCodes } from '../../exitCodes.ts';
import { linesAsText } from '../../output/renderLines.ts';
import { printable, printableJson } from '../../terminal/printable.ts';
import { styleFor } from '../../terminal/style.ts';
import { unlessCanceled } from '../cancelation.ts';
import { readCount, readMs } from '../optionValues.ts';
import { defaultLimitMs, Session } from './session.ts';

/** @throws UsageError, HostError, NotSimulatedError */
export async function replayCluster(parsed: ParsedOptions, file: ClusterScheduleFile, request: CommandRequest): Promise<void> {
  const { flags, values } = parsed;
  const [times, added, isDebugged, isJson] = [readCount(parsed, 'times'), readAddedFaults(parsed), flags.has('debug'), flags.has('json')];
  const [trace, out] = [values.get('trace'), values.get('out')];
  const { expectations, fields, included } = file;
  const checks = { expectations, fields, included, invariants: values.get('invariants') ?? trustedInvariants(file) };
  const session = new Session({
    ...request,
    checks,
    names: file.names,
    limitMs: readMs(parsed, 'timeout') ?? (isDebugged ? null : defaultLimitMs),
  });
  if (file.failure?.error === savedNeverSettled)
    session.failStuckCalls(({ message }) => isSavedAs(file.failure!.signature, `hang ${withoutDetails(message)}`));
  const path = out === undefined ? undefined : prepareOutputPath('schedule', process.cwd(), out, 'cluster');
  const print = times === null && !isJson ? createPrinter(session) : undefined;
  const debugged = isDebugged ? { node: file.node, onOutput: (text: string) => void process.stderr.write(text) } : undefined;
  const options = { trace: trace && resolve(trace), isExplained: true, onOutput: print, debugged };
  const results = new Map<string, number>();
  try {
    const rules = request.isInPlace ? file.rules : ((await unlessCanceled(findRules(file, session), request.signal)) ?? file.rules);
    // In the folder itself, a trial run would change the files from which the replay starts.
    const plan = request.isInPlace
      ? { seed: file.seed, faults: [...file.faults, ...added] }
      : await unlessCanceled(
          addFaults(file, added, (trial) => session.run(trial, rules)),
          request.signal,
        );
    for (let count = 0; count < (times ?? 1); count++) {
      const run = plan && (await unlessCanceled(session.run(plan, rules, options), request.signal));
      if (run === null) process.exitCode ??= exitCodes.canceled;
      if (run === null) break;
      const missed = added.find((fault) => !run.plan.faults.some(({ when }) => JSON.stringify(when) === JSON.stringify(fault.when)));
      if (missed !== undefined) throw new UsageError(describeMiss(missed, run));
      const sentences = session.tell(run, options.trace);
      if (path !== undefined) session.save(path, run, rules, sentences, run.missed);
      const result = describeResult(file, run, added.length > 0);
      const doubts = [...tellMissedFaults(run), ...doubtsOf(checks, run), ...session.cluster.limits.doubts];
      const report: ReplayReport = {
        version: 1,
        result,
        failureKind: run.failure?.kind ?? null,
        sentences,
        doubts,
        missedFaults: run.missed,
        file: path ?? null,
        trace: options.trace ?? null,
      };
      const line = [result, ...doubts.map((doubt) => translateText(doubt))].join(' ');
      if (isJson) process.stdout.write(`${printableJson(report)}\n`);
      else if (times === null)
        process.stderr.write(
          `\n${linesAsText([[{ text: result, emphasis: 'heading' }, ...storyLines(sentences), ...doubtLines(doubts)]], styleFor(process.stderr))}\n`,
        );
      else results.set(line, (results.get(line) ?? 0) + 1);
      if (run.failure !== null) process.exitCode = exitCodes.commandFailed;
    }
  } finally {
    await session.cluster.dispose();
    if (checks.invariants !== null) exitAfterOutput();
  }
  for (const [text, count] of results) process.stderr.write(`${count} of ${times}: ${printable(text)}\n`);
}

/** Only a trial run tells whether release 7 has written a schedule of version 2 that has no failure. */
async function findRules(file: ClusterScheduleFile, session: Session): Promise<RunRules> {
  if (file.version !== 2 || file.failure !== null || file.checksums.length === 0) return file.rules;
  const isRepeatedBy = async (rules: RunRules): Promise<boolean> =>
    findDifference(file.checksums, checksumsOf(await session.run(file, rules))) < 0;
  const byShape = { ...file.rules, namesByShape: true };
  return !(await isRepeatedBy(file.rules)) && (await isRepeatedBy(byShape)) ? byShape : file.rules;
}

/** Prints whole lines, each after the name of its node. */
export function createPrinter({ nameOf }: Session): (node: SimulatedNode, text: string) => void {
  return (node, text) => void process.stdout.write(text.replace(/\n?$/, '\n').replaceAll(/^(?=.)/gms, `${printable(nameOf(node))} | `));
}

/** The file of invariants is code, so a schedule from elsewhere must not choose it. */
function trustedInvariants(file: ClusterScheduleFile): string | null {
  if (file.invariants === null) return null;
  if (findExploredCommand(file) !== null) return resolve(file.cwd, file.invariants);
  throw new UsageError(
    forAudience({
      terminal: `expected the invariants, because this file is from another machine. If you trust it, add: --invariants ${printable(file.invariants)}`,
      editor: `expected the invariants, because this file is from another machine. If you trust it, replay it with the command line, and name its invariants: ${printable(file.invariants)}`,
    }),
  );
}

function readAddedFaults({ lists }: ParsedOptions): readonly Fault[] {
  const without = (lists?.get('without') ?? []).map((text): Fault => {
    const [, name = text, nth = 1] = /^(.+)#([1-9]\d{0,8})$/.exec(text) ?? [];
    return { kind: 'lose', when: { event: `send ${name}`, nth: Number(nth) }, ms: 0 };
  });
  const given = (lists?.get('with') ?? []).map((text) => {
    const fault: unknown = attempt(() => JSON.parse(text));
    const problem = fault === undefined ? `expected JSON, found ${text.slice(0, 40)}` : problemOfFault(fault);
    if (problem !== null)
      throw new UsageError(
        forAudience({ terminal: `--with: ${printable(problem)}`, editor: `The fault can't be added: ${printable(problem)}` }),
      );
    return fault as Fault;
  });
  return [...without, ...given];
}

function describeMiss({ kind, when }: Fault, { events, nodes }: ClusterRun): string {
  const sent = [...events].flatMap(([event, { count }]) => (event.startsWith('send ') ? `${event.slice('send '.length)} (${count})` : []));
  const ids = nodes.slice(0, 12).map(({ id }) => id);
  const what = 'event' in when ? `${when.event.replace(/^send /, '')}#${when.nth}` : `${when.atMs} ms`;
  return printable(
    `the fault "${kind}" at ${what} matched no message or node to which it applies. The messages of this run: ${sent.slice(0, 12).join(', ') || 'none'}. The ids of its nodes: ${ids.join(', ')}`,
  );
}

function describeResult(file: ClusterScheduleFile, run: ClusterRun, isVaried: boolean): string {
  const checksums = checksumsOf(run);
  const at = findDifference(file.checksums, checksums);
  const isSame = isSavedAs(file.failure?.signature ?? '', signatureOf(run));
  const error = run.failure && headlineOf(run.failure);
  if (isSame && at < 0)
    return error === null ? 'The same run, in the same order. It passed.' : `The same failure, in the same order: ${error}`;
  const outcome = error === null ? 'It passed.' : `${isSame ? 'The same' : file.failure === null ? 'A' : 'Another'} failure: ${error}.`;
  const order =
    at < 0
      ? 'All recorded events happened in their order.'
      : `The run is the same for ${formatCount(at)} events. Then ${describeEntry(run, at)}.`;
  return `${outcome} ${order}${error === null && !isVaried ? ' To check that no other faults make it fail, run "trace-concurrency explore" again.' : ''}`;
}
