// Finds the code that has made an outgoing call, and its host.

import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { nearestUserCode, type UserCode } from '../blocks/nearestUserCode.ts';

export function callerOf(trace: Trace, call: SpanIndex): UserCode {
  return nearestUserCode(trace, trace.spans.task[call], trace.spans.startNs.at(call));
}

/** `example.com` for `GET example.com/users/:id`. */
export function hostOfCall({ spans, strings }: Trace, call: SpanIndex): string {
  return /^\S+ ([^/*]*)/.exec(strings[spans.name[call]])?.[1] ?? '';
}
