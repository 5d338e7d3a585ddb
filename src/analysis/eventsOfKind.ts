// Selects the events of a rare kind, such as marks, without a loop over all events in JavaScript.

import { eventCode } from '../model/codes.ts';
import { IntegerColumn } from '../model/columns/integerColumn.ts';
import type { RowList } from '../model/columns/selectRows.ts';
import type { EventIndex } from '../model/trace/indexes.ts';
import type { Trace } from '../model/trace/trace.ts';
import type { EventKind } from '../model/vocabulary.ts';

/** In ascending order. O(events), in V8's search for a byte. */
export function eventsOfKind({ events }: Trace, kind: EventKind): RowList<EventIndex> {
  const kinds = events.kind as Uint8Array;
  const code = eventCode[kind];
  const found = new IntegerColumn();
  for (let event = kinds.indexOf(code); event >= 0; event = kinds.indexOf(code, event + 1)) found.push(event);
  return found.drain();
}
