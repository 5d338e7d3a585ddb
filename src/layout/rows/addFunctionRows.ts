// The section "Your functions": for each thread its top-level code, its call tree, and one row for the code of Node.js and libraries.

import { inOrderOfCreation, threadName } from '../../analysis/threadNames.ts';
import { formatCount } from '../../text/format.ts';
import { t, translateCount } from '../../text/translate.ts';
import { grayHue } from '../hue.ts';
import { earlierStartsOf } from '../threads/earlierStarts.ts';
import type { TraceIndex } from '../traceIndex.ts';
import { addCallRows } from './addCallRows.ts';
import { addTreeRows } from './addTreeRows.ts';
import { foldedRow } from './foldedRow.ts';
import { compactSize, type RowBuilder, type RowSize } from './rowBuilder.ts';
import { rowKey } from './rowKey.ts';
import { chooseFunctions, functionsOfThread, planFirstScreen, type ThreadFunctions } from './threadFunctions.ts';
import { lowSize } from './trackSize.ts';

/** A program whose functions all have rows keeps a short chain of callers as it is written. */
const minChains = { small: 3, large: 2 };

export function addFunctionRows(builder: RowBuilder, index: TraceIndex): void {
  const { trace } = index;
  const all = inOrderOfCreation(trace).map((thread) => functionsOfThread(index, thread, builder.options.hideIdle));
  const { threads = [], earlier = [] } = Object.groupBy(all, ({ thread }) => (earlierStartsOf(trace).has(thread) ? 'earlier' : 'threads'));
  const { listed, expanded, maxFunctions } = planFirstScreen(index, threads, builder.earlier?.chosen);
  for (const { thread } of listed) builder.choices.chosen.add(trace.threads[thread].lane);
  const add = (own: ThreadFunctions, level: number): void => {
    addTopLevel(builder, index, own, level, !expanded.has(own));
    addFunctions(builder, index, own, level + 1, maxFunctions);
    addRuntime(builder, index, own, level + 1);
  };
  builder.startSection(t('Your functions'), { legend: 'functions' });
  for (const own of threads) if (listed.has(own)) add(own, 0);

  const addFolded = (role: 'moreThreads' | 'earlierStarts', label: string, folded: readonly ThreadFunctions[]): void => {
    if (folded.length === 0) return;
    const names = folded.map(({ thread }) => threadName(trace, thread));
    builder.add(foldedRow(rowKey(role, 0), label, names), 'nothing');
    for (const own of folded) add(own, 1);
  };
  const rest = threads.filter((own) => !listed.has(own));
  addFolded('moreThreads', t('{0} more threads', formatCount(rest.length)), rest);
  addFolded('earlierStarts', t('Earlier starts'), earlier);
}

/** The first row has the name of the thread. If it is collapsed, it shows all user code that ran on the thread. */
function addTopLevel(builder: RowBuilder, index: TraceIndex, own: ThreadFunctions, level: number, collapsed: boolean): void {
  const { lane } = index.trace.threads[own.thread];
  const key = rowKey('functions', lane);
  const row = { key, level, label: threadName(index.trace, own.thread), collapsible: true, collapsed, startsBlock: true };
  if (own.topLevel !== undefined && !builder.isCollapsed(key, collapsed)) {
    addCallRows(builder, index, { ...row, lane: own.topLevel, facts: t('top level') });
    return;
  }
  const facts = own.functions.length === 0 ? '' : translateCount(own.functions.length, 'function', 'functions');
  builder.add({ ...row, ...groupSize(builder), kind: 'group', lane, facts }, 'userCode');
  if (own.topLevel !== undefined) addCallRows(builder, index, { lane: own.topLevel, level: level + 1 });
}

function addFunctions(builder: RowBuilder, index: TraceIndex, { thread, functions }: ThreadFunctions, level: number, limit: number): void {
  if (functions.length === 0) return;
  const { lanes, threads } = index.trace;
  const { trees, choices, earlier } = builder;
  const { chosen } = choices;
  trees.add(functions);
  for (const lane of functions.length > limit + 1 ? chooseFunctions(index, functions, trees.callers, limit, earlier?.chosen) : functions)
    chosen.add(lane);
  const listed = functions.filter((lane) => chosen.has(lane));
  const minChain = listed.length < functions.length ? minChains.large : minChains.small;
  addTreeRows(builder, index, listed, level, minChain);
  const rest = functions.filter((lane) => !chosen.has(lane));
  if (rest.length === 0) return;
  const label = t('{0} more functions', formatCount(rest.length));
  const names = rest.map((lane) => lanes[lane].name);
  builder.add({ ...foldedRow(rowKey('moreFunctions', threads[thread].lane), label, names), level }, 'nothing');
  addTreeRows(builder, index, rest, level + 1, minChain);
}

function addRuntime(builder: RowBuilder, index: TraceIndex, { thread, functions, runtime }: ThreadFunctions, level: number): void {
  if (runtime.length === 0) return;
  const { lane } = index.trace.threads[thread];
  const tasks = runtime.reduce((sum: number, group) => sum + index.groups.get(group)!.tasks.length, 0);
  const collapsed = functions.length > 0;
  const row = { key: rowKey('runtime', lane), label: t('Node and libraries'), facts: `×${formatCount(tasks)}`, hue: grayHue };
  builder.add({ ...row, ...groupSize(builder), kind: 'group', lane, level, collapsible: true, collapsed }, 'runtime');
  for (const group of runtime) addCallRows(builder, index, { lane: group, level: level + 1, hue: grayHue });
}

function groupSize({ options }: RowBuilder): RowSize {
  return options.viewHeight === 'low' ? compactSize : lowSize;
}
