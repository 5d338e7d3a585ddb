// The tool `explain_wait`: what ended a wait, or what it was still waiting for.

import { explainWait as explainBeneath } from '../../analysis/beneath/explainWait.ts';
import { waitLength } from '../../analysis/time/selfTime.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import type { WaitIndex } from '../../model/trace/indexes.ts';
import { aggregateOfWait, openWaitOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { formatCount, formatDuration } from '../../text/format.ts';
import { translateText } from '../../text/translate.ts';
import { historyOfWait } from '../../viewmodel/causes/causesOf.ts';
import { joinBlocks, markdownSection, markdownText } from '../output/markdownText.ts';
import { fitList } from '../output/tokenBudget.ts';
import { phraseText, waitItem } from './phraseText.ts';
import { filterRows, findWaits } from './target.ts';

const maxChainTokens = 2000;
const maxListTokens = 800;

/** @throws UsageError if no wait matches */
export function explainWait(index: TraceIndex, target: string): string {
  const waits = findWaits(index.trace, target).toSorted((a, b) => waitLength(index.trace, b) - waitLength(index.trace, a));
  const longest = waits[0]!;
  const totalNs = waits.reduce((sum: number, wait) => sum + waitLength(index.trace, wait), 0);
  const title = waits.length === 1 ? 'The wait' : `The longest of ${formatCount(waits.length)} waits, ${formatDuration(totalNs)} in total`;
  const beneath = explainBeneath(index.trace, longest);
  return joinBlocks(
    markdownSection(title, waitItem(index, longest)),
    beneath === null ? '' : markdownText(translateText(beneath), maxListTokens),
    Number.isNaN(index.trace.waits.endNs.at(longest))
      ? markdownSection('It depends on', listWaits(index, findBlockers(index.trace, longest), maxChainTokens))
      : markdownSection('Causes, the latest first', listCauses(index, longest)),
    markdownSection('Other waits', listWaits(index, waits.slice(1))),
  );
}

export function listWaits(index: TraceIndex, waits: readonly WaitIndex[], maxTokens: number = maxListTokens): string {
  return fitList(waits, maxTokens, (wait) => waitItem(index, wait));
}

/** The first wait that never ended at each place in user code. O(waits). */
export function listOpenWaits(index: TraceIndex): string {
  const { waits, tasks } = index.trace;
  const bySource = new Map<number, WaitIndex>();
  for (const wait of filterRows(waits.count, (row) => Number.isNaN(waits.endNs.at(row)))) {
    const source = waits.source[wait] || tasks.source[waits.task[wait]!]!;
    if (source !== 0 && !bySource.has(source)) bySource.set(source, wait);
  }
  return listWaits(index, [...bySource.values()]);
}

function listCauses(index: TraceIndex, wait: WaitIndex): string {
  const causes = historyOfWait(index, wait).lines;
  return fitList(causes, maxChainTokens, ({ time, text }) => `- ${time}: ${phraseText(index, text)}`);
}

/** The open waits of the tasks that `first` awaits, directly or not, the nearest first. Visits each wait once. */
function findBlockers(trace: Trace, first: WaitIndex): readonly WaitIndex[] {
  const { firstMember, memberTask } = trace.aggregates;
  const found = new Set([first]);
  const follow = (task: number): void => {
    if (task >= 0 && openWaitOf(trace, task) >= 0) found.add(openWaitOf(trace, task));
  };
  for (const wait of found) {
    const row = aggregateOfWait(trace, wait);
    if (row < 0) follow(trace.waits.awaited[wait]!);
    else for (let member = firstMember[row]!; member < firstMember[row + 1]!; member++) follow(memberTask[member]!);
  }
  return [...found].slice(1);
}
