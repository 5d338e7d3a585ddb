// Readable, translated names for the kinds of tasks, events and spans, whose own names belong to the trace format.

import { markTraits } from '../model/kinds/markKinds.ts';
import { spanTraits } from '../model/kinds/spanKinds.ts';
import { taskTraits } from '../model/kinds/taskKinds.ts';
import type { EventIndex } from '../model/trace/indexes.ts';
import type { Trace } from '../model/trace/trace.ts';
import { type EventKind, eventKinds, markKinds, nameOf, spanKinds, taskKinds } from '../model/vocabulary.ts';
import { t, translatable } from '../text/translate.ts';

const eventLabels: Readonly<Record<Exclude<EventKind, 'mark'>, string>> = {
  start: translatable('thread start'),
  exit: translatable('thread exit'),
  spawn: translatable('spawn'),
  join: translatable('child exit'),
  create: translatable('task creation'),
  block: translatable('wait'),
  wake: translatable('task resumed'),
  settle: translatable('settled'),
  send: translatable('send'),
  receive: translatable('receive'),
  abort: translatable('abort'),
  acquire: translatable('lock granted'),
  release: translatable('lock released'),
};

/** @param code - index in {@link taskKinds} */
export function taskKindLabel(code: number): string {
  return t(taskTraits[taskKinds[code]].label);
}

/** The kind of an event; of a mark, the kind of mark. */
export function eventKindLabel({ events }: Trace, event: EventIndex): string {
  const kind = eventKinds[events.kind[event]];
  if (kind !== 'mark') return t(eventLabels[kind]);
  const mark = nameOf(markKinds, events.detail[event]);
  return mark === 'unknown' ? t('unknown mark') : t(markTraits[mark].label);
}

/** @param code - index in {@link spanKinds} */
export function spanKindLabel(code: number): string {
  const kind = nameOf(spanKinds, code);
  return kind === 'unknown' ? t('unknown span') : t(spanTraits[kind].label);
}
