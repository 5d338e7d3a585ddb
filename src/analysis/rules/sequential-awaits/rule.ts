// The rule `sequential-awaits`: independent calls that are awaited one after another.

import { testCalls } from '../../../model/testRunners.ts';
import { translatableText } from '../../../model/texts/translatableText.ts';
import type { TaskIndex, WaitIndex } from '../../../model/trace/indexes.ts';
import { factsAt, sourceLocation } from '../../../model/trace/sourceLocation.ts';
import { waitsOf } from '../../../model/trace/taskHistory.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import type { Nanoseconds } from '../../../model/units.ts';
import { timeByState } from '../../account/threadStates.ts';
import { type Evidence, findingId, relatedAt } from '../../findings/finding.ts';
import { capitalizedFunctionName, type Found, type Rule } from '../../findings/rule.ts';
import { ofLastRestart } from '../../races/lastRestart.ts';
import { findQuerySeries } from './querySeries.ts';
import { findRepeatedQueries } from './repeatedQueries.ts';
import { thresholds } from './thresholds.ts';

/** A test checks what happens in a certain order. */
const testCallback = new RegExp(`^(?:\\w+\\.)?(?:${testCalls.test})(?:\\.\\w+)?\\(`);

interface Series {
  /** The first wait of each step. */
  readonly steps: readonly WaitIndex[];
  readonly durationNs: Nanoseconds;
  /** How much shorter it would be if the steps waited at the same time. */
  readonly savingNs: Nanoseconds;
}

interface SeriesStep {
  readonly wait: WaitIndex;
  endNs: Nanoseconds;
}

const maxInnerSteps = 32;

export const sequentialAwaits: Rule = {
  name: 'sequential-awaits',
  question: 'Which awaits could run together, and what would it save?',
  help: [
    'A function awaits calls one after another, although none of them uses the result of another: in consecutive statements, or once for each item of a loop (the N+1 problem). The estimate assumes that the calls don’t slow each other down.',
    'Start the calls together and await `Promise.all`, or request all items in one call. For a long list, limit how many run concurrently.',
    `The rule reports only calls whose results are used, and only if at least ${thresholds.minSavingNs.text} can be saved. A function of the same file counts if it only reads, as with \`fetch\`, \`readFile\` or \`query\`, or only waits for one timer and returns a value from its arguments. It does not count if it also prints, changes something or pauses. A function of another file counts in a loop, if it waited for nothing but reads. A name such as \`getUser\` is taken at its word, and one that suggests a change, such as \`createUser\`, silences the rule. It is silent for loops that can end early or carry a value to the next iteration, and for the code of tests. It can’t see dependencies inside the called functions.`,
    `With a [database](docs/guides/slow.md#databases-and-http-calls), it also reports a loop that sends the same read or write at least ${thresholds.minQueries.text} times, whatever its code looks like and however fast the server is. The loop must be part of a request or job, and can then be in a package. Otherwise it must have one round for each row of an earlier result. Loops that pause, and those that read pages of equal size, don’t count.`,
  ].join('\n\n'),
  severity: 'information',
  recursWith: 'call',
  isAboutTime: true,
  thresholds,
  needs: 'level full',
  suggestion: translatableText('Start the calls together with Promise.all, or combine them into one request.'),
  find(trace) {
    const queries = findRepeatedQueries(trace);
    const ids = new Set(queries.map(({ id }) => id));
    const others = [...Map.groupBy(findSeries(trace), ({ steps }) => trace.waits.source[steps[0]]).values()]
      .map((all) => ({ all, typical: typicalOf(trace, all) }))
      .sort((a, b) => b.typical.savingNs - a.typical.savingNs)
      .map(({ all, typical }) => findingOf(trace, typical, all));
    const loops = queries.concat(others.filter(({ id }) => !ids.has(id)));
    const explained = loops.flatMap(({ explains = [] }) => [...explains]);
    const reported = new Set(explained.filter(({ kind }) => kind === 'wait').map(({ index }) => index));
    return [...loops.filter(({ name }) => !testCallback.test(name)), ...findQuerySeries(trace, reported)];
  },
};

function typicalOf(trace: Trace, all: readonly Series[]): Series {
  const current = ofLastRestart(trace, all, ({ steps }) => trace.waits.task[steps[0]]);
  return current.toSorted((a, b) => a.savingNs - b.savingNs)[current.length >> 1];
}

function findingOf(trace: Trace, { steps, durationNs, savingNs }: Series, all: readonly Series[]): Found {
  const { waits, tasks, sources, strings } = trace;
  const [first, ...others] = new Set(steps.map((wait) => waits.source[wait]));
  const name = strings[tasks.name[waits.task[steps[0]]]];
  const location = sourceLocation(trace, first);
  const values = [capitalizedFunctionName(name), { count: steps.length }, { ns: durationNs - savingNs }, { ns: durationNs }];
  return {
    id: findingId('sequentialAwaits', location, name),
    severity: 'information',
    name,
    location,
    count: all.length,
    isOfLastRestart: true,
    message:
      others.length === 0
        ? translatableText(
            '{0} awaits {1} calls of {4} one after another: together they could take {2} instead of {3}.',
            ...values,
            sources.facts[first].callee ?? '',
          )
        : translatableText('{0} awaits {1} independent calls one after another: together they could take {2} instead of {3}.', ...values),
    evidence: steps.map((index) => ({ kind: 'wait', index })),
    explains: all
      .flatMap((series) => series.steps)
      .flatMap((index): Evidence[] => [
        { kind: 'wait', index },
        ...(waits.awaited[index] < 0 ? [] : [{ kind: 'task', index: waits.awaited[index] } as const]),
      ]),
    related: others.flatMap((source) => relatedAt(trace, source, translatableText('This call does not use the earlier results'))),
  };
}

/**
 * Finds series of steps: awaits that ran one after another, although the transformer found no dependency between them. Those that are worth
 * changing. O(waits + steps log slices).
 */
function findSeries(trace: Trace): readonly Series[] {
  const { sources, waits } = trace;
  const isRepeated = sources.facts.map(({ step }) => step === 'next step' || step?.endsWith('loop step'));
  const tasks = new Set<TaskIndex>();
  for (let wait = 0; wait < waits.count; wait++)
    if (isRepeated[waits.source[wait]] && waits.endNs.at(wait) - waits.startNs.at(wait) >= thresholds.minMedianIdleNs.value)
      tasks.add(waits.task[wait]);
  return [...tasks].flatMap((task) => seriesOf(trace, task).flatMap((steps) => measure(trace, task, steps)));
}

/** A function that awaits only queries is a query too. */
function roleOfWait(trace: Trace, wait: WaitIndex): string | undefined {
  const stepOf = (each: WaitIndex): string | undefined => factsAt(trace, trace.waits.source[each]).step;
  if (stepOf(wait) !== 'possible loop step') return stepOf(wait);
  let inner = trace.tasks.lastWait[trace.waits.awaited[wait]] ?? -1;
  for (let count = 0; count < maxInnerSteps && stepOf(inner)?.startsWith('possible') === false; count++) {
    inner = trace.waits.previous[inner];
    if (inner < 0) return 'loop step';
  }
  return undefined;
}

function seriesOf(trace: Trace, task: TaskIndex): readonly (readonly SeriesStep[])[] {
  const { waits } = trace;
  const all: SeriesStep[][] = [];
  let steps: SeriesStep[] = [];
  for (const wait of waitsOf(trace, task)) {
    const endNs = waits.endNs.at(wait);
    const role = Number.isNaN(endNs) ? undefined : roleOfWait(trace, wait);
    const last = steps.at(-1);
    if (last !== undefined && role === 'rest of step') last.endNs = endNs;
    else if (last !== undefined && (role === 'next step' || (role === 'loop step' && waits.source[last.wait] === waits.source[wait]))) {
      if (steps.push({ wait, endNs }) === 2) all.push(steps);
    } else steps = role !== undefined && role !== 'rest of step' ? [{ wait, endNs }] : [];
  }
  return all;
}

/** Only the time in which the thread was idle can overlap. */
function measure(trace: Trace, task: TaskIndex, steps: readonly SeriesStep[]): Series[] {
  const { waits, tasks } = trace;
  const durationNs = steps.at(-1)!.endNs - waits.startNs.at(steps[0].wait);
  if (durationNs < thresholds.minSavingNs.value) return [];
  const idle = Float64Array.from(
    steps,
    ({ wait, endNs }) => timeByState(trace, tasks.thread[task], waits.startNs.at(wait), endNs).idle,
  ).sort();
  const savingNs = idle.subarray(0, -1).reduce((sum, ns) => sum + ns, 0);
  const isWorthwhile =
    savingNs >= Math.max(thresholds.minSavingNs.value, durationNs * thresholds.minSavingShare.value) &&
    idle[idle.length >> 1] >= thresholds.minMedianIdleNs.value;
  return isWorthwhile ? [{ steps: steps.map(({ wait }) => wait), durationNs, savingNs }] : [];
}
