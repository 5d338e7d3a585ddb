// Says why a selected item has no line of source code.

import type { TraceIndex } from '../../layout/traceIndex.ts';
import { ownerCodes, spanCode, taskCode } from '../../model/codes.ts';
import type { Selection } from '../../protocol/selection.ts';
import { t } from '../../text/translate.ts';
import { taskOf } from '../locate.ts';

/** Empty for what no line could have, such as a thread, a counter or a garbage collection. */
export function whyNoLine(index: TraceIndex, selection: Selection): string {
  const { spans, tasks, header } = index.trace;
  if (header.imported !== undefined) return '';
  if (selection.kind === 'span') {
    const kind = spans.kind[selection.index];
    if (ownerCodes.has(kind)) return t('It has no line, because none of your functions is known to have run for it.');
    return kind === spanCode.command || kind === spanCode.outgoing ? unknownSender() : '';
  }
  if (selection.kind === 'message') return unknownSender();
  if (selection.kind !== 'task' && selection.kind !== 'slice' && selection.kind !== 'wait') return '';
  return tasks.kind[taskOf(index, selection)] === taskCode.root
    ? t('It has no single line, because it includes the loading of modules.')
    : t('It has no line, because it is not known to be one of your functions.');
}

function unknownSender(): string {
  return t('It has no line, because none of your functions is known to have sent it.');
}
