// Converts the sentences of the timeline's details to Markdown, with ids instead of links.

import { evidenceId } from '../../interchange/evidenceId.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import type { WaitIndex } from '../../model/trace/indexes.ts';
import type { Phrase } from '../../protocol/timelineSource.ts';
import { describeWaitTarget } from '../../viewmodel/detail/waitTarget.ts';
import { sourcePhrases, taskPhrase } from '../../viewmodel/labels.ts';
import { markdownPlace, markdownText } from '../output/markdownText.ts';

const maxPhraseTokens = 120;

export function phraseText({ trace }: TraceIndex, phrases: readonly Phrase[]): string {
  const parts = phrases.map(({ text, source, select }) => {
    if (source !== undefined) return markdownPlace(source).trimStart();
    const id = select?.kind === 'task' || select?.kind === 'wait' ? ` (${evidenceId(trace, select)})` : '';
    return markdownText(text, maxPhraseTokens) + id;
  });
  return parts.join('');
}

/** `- w7: load (t3) waited 20 ms for query (t4) app.ts:3` */
export function waitItem(index: TraceIndex, wait: WaitIndex): string {
  const { waits, tasks } = index.trace;
  const task = waits.task[wait]!;
  const phrases = [
    taskPhrase(index, task),
    { text: Number.isNaN(waits.endNs.at(wait)) ? ' was still waiting after ' : ' waited ' },
    ...describeWaitTarget(index, wait),
    ...(waits.source[wait] === 0 ? sourcePhrases(index.trace, tasks.source[task]!) : []),
  ];
  return `- ${evidenceId(index.trace, { kind: 'wait', index: wait })}: ${phraseText(index, phrases)}`;
}
