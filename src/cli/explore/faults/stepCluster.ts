// `explore --step`: reads one action from each line of the input, and prints what is pending afterwards.

import { createInterface } from 'node:readline';
import { doubtsOf } from '../../../explore/cluster/doubts.ts';
import { type ClusterRun, Simulation } from '../../../explore/cluster/simulation.ts';
import { StepByStep } from '../../../explore/cluster/stepByStep.ts';
import { distinctNames, tellFailure } from '../../../explore/cluster/tellFailure.ts';
import { prepareOutputPath } from '../../../host/explore/savedFailure.ts';
import { quoteForShell } from '../../../host/system/quoteForShell.ts';
import { runFolderOf } from '../../../host/traces/traceOnDisk.ts';
import { scheduleExtension } from '../../../model/schedule/scheduleFile.ts';
import { noHeldMessage, type StepAction, type StepReport, type StepState } from '../../../model/schedule/steps.ts';
import { parseDuration } from '../../../model/texts/quantities.ts';
import { formatDuration } from '../../../text/format.ts';
import { translateText } from '../../../text/translate.ts';
import type { Installation } from '../../installation.ts';
import { printable, printableJson } from '../../terminal/printable.ts';
import { showPath } from '../../terminal/style.ts';
import { unlessCanceled } from '../cancelation.ts';
import type { BreakRequest } from './breakCluster.ts';
import { createPrinter } from './replayCluster.ts';
import { defaultLimitMs, Session } from './session.ts';

const usage = 'deliver N|all, lose N, repeat N, next, wait 100ms, crash|power|pause|partition|heal NODE, or quit';
const maxWaitMs = 600_000;

/** @throws HostError, UsageError, NotSimulatedError */
export async function stepCluster(
  request: Omit<BreakRequest, 'kinds' | 'onProgress'>,
  { preload, scheduler }: Installation,
  isJson: boolean,
): Promise<{ readonly hasFailed: boolean; readonly hasDoubt: boolean; readonly isUnchecked: boolean }> {
  const path = prepareOutputPath('schedule', request.cwd, request.out, 'steps');
  const trace = `${path.endsWith(scheduleExtension) ? path.slice(0, -scheduleExtension.length) : path}.ctrace`;
  const session = await Session.following({ ...request, preload, scheduler, limitMs: request.limitMs ?? defaultLimitMs }, request.rules);
  const print = (report: StepReport): void =>
    void process.stdout.write(`${isJson ? JSON.stringify(JSON.parse(printableJson(report))) : textOf(report)}\n`);
  const plan = { seed: request.seed, faults: [] };
  const printOutput = createPrinter(session);
  /** What the nodes print while they start waits until their names are known. */
  let early: Parameters<typeof printOutput>[] | null = [];
  const onOutput: typeof printOutput = (...output) => void (early?.push(output) ?? printOutput(...output));
  const setup = {
    plan,
    rules: request.rules,
    invariants: session.invariants,
    nameOf: session.nameOf,
    isInteractive: true,
    onOutput: isJson ? undefined : onOutput,
  };
  const input = createInterface({ input: process.stdin, signal: request.signal });
  const lines = input[Symbol.asyncIterator]();
  let state: StepState | undefined;
  let hasHeldMessage = false;
  try {
    const run = await session.cluster.run({ trace, isExplained: true }, async (machine): Promise<ClusterRun> => {
      const steps = new StepByStep(new Simulation(machine, setup), session.nameOf);
      const converse = async (): Promise<void> => {
        await steps.start().finally(() => {
          session.readNames(runFolderOf(trace));
          for (const output of early!) printOutput(...output);
          early = null;
        });
        for (let problem: string | null = null; !steps.state.isOver;) {
          machine.notePresent(steps.traceMs);
          print({ ...steps.state, trace, ...(problem !== null && { problem }) });
          const { value: line = 'quit' } = await lines.next();
          if (line.trim() === 'quit') return;
          const action = parseAction(line.trim());
          problem = action === null ? `expected ${usage}` : await steps.act(action);
        }
      };
      await unlessCanceled(converse(), request.signal);
      ({ state, hasHeldMessage } = steps);
      return steps.finish();
    });
    session.requireKnownNames(run);
    // A failure can be the last thing that happened at its time.
    session.save(path, run, { ...request.rules, untilMs: run.endMs + (state!.isOver ? 1 : 0) }, session.tell(run, trace));
    const failure = run.failure && translateText(tellFailure(run, distinctNames(run.nodes, session.nameOf)).text);
    const doubts = [...doubtsOf(request.checks, run), ...session.cluster.limits.doubts];
    const isUnchecked = failure === null && !hasHeldMessage;
    print({
      ...state!,
      isOver: true,
      trace,
      file: path,
      doubts,
      ...(failure !== null && { failure }),
      ...(isUnchecked && { isUnchecked }),
    });
    return { hasFailed: failure !== null, hasDoubt: doubts.length > 0, isUnchecked };
  } finally {
    input.close();
    await session.cluster.dispose();
  }
}

function parseAction(line: string): StepAction | null {
  const [, kind = '', rest = ''] = /^(\S*)\s*(.*)$/.exec(line)!;
  const message = /^\d{1,9}$/.test(rest) ? Number(rest) : null;
  if (kind === 'next' && rest === '') return { kind };
  if (kind === 'deliver' && rest === 'all') return { kind, message: rest };
  if (kind === 'deliver' || kind === 'lose' || kind === 'repeat') return message === null ? null : { kind, message };
  const ms = (parseDuration(rest) ?? Number.NaN) / 1e6;
  if (kind === 'wait') return ms <= maxWaitMs ? { kind, ms } : null;
  return kind === 'crash' || kind === 'power' || kind === 'pause' || kind === 'partition' || kind === 'heal' ? { kind, node: rest } : null;
}

function textOf({ nowMs, nodes, pending, problem, failure, file, trace, doubts = [], isUnchecked }: StepReport): string {
  if (problem !== undefined) return printable(`Not done: ${problem}.`);
  if (file !== undefined) {
    const lines = [
      failure ?? `The run has ended at ${formatDuration(nowMs * 1e6)}.`,
      ...(isUnchecked ? [translateText(noHeldMessage)] : []),
      ...doubts.map((doubt) => translateText(doubt)),
      `  Replay it: trace-concurrency replay ${quoteForShell(showPath(file))}`,
    ];
    return [...lines, `  Trace: ${showPath(trace)}`].map(printable).join('\n');
  }
  const nameOf = (id: string): string => nodes.find((node) => node.id === id)!.name;
  const described = nodes.map(({ name, status, isCutOff, state }) => {
    const facts = [
      status === 'up' ? [] : status,
      isCutOff ? 'cut off' : [],
      Object.entries(state ?? {}).map(([field, value]) => `${field} = ${value}`),
    ];
    return `  ${name}: ${facts.flat().join(', ') || 'up'}`;
  });
  const messages = pending.map(({ id, name, from, to }) => `  ${id}. ${name} from ${nameOf(from)} to ${nameOf(to)}`);
  return [`At ${formatDuration(nowMs * 1e6)}:`, ...described, ...(messages.length > 0 ? messages : ['  No message is pending.'])]
    .map(printable)
    .join('\n');
}
