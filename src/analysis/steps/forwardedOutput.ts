// Finds the output that a thread has only passed on, as Node.js does for a worker, and `pipe` for a child process.
//
// Such a line is recorded in both threads. It is presumed to be passed on if no code of the user has written it to the stream, and a child
// of the thread has printed the same line before.

import { eventCode, markCode } from '../../model/codes.ts';
import type { EventIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isUserTask } from '../../model/userCode.ts';

const outputCodes: ReadonlySet<number> = new Set([markCode.console, markCode.stdout, markCode.stderr]);

export function forwardedOutputOf(trace: Trace): ReadonlySet<EventIndex> {
  const { events, threads, strings } = trace;
  const forwarded = new Set<EventIndex>();
  if (threads.length === 1) return forwarded;
  const printed: EventIndex[] = [];
  for (let event = 0; event < events.count; event++)
    if (events.kind[event] === eventCode.mark && outputCodes.has(events.detail[event])) printed.push(event);
  const ofChildren = new Set<string>();
  const keysOf = (event: EventIndex, thread: ThreadIndex): readonly string[] =>
    strings[events.name[event]].split('\n').map((line) => `${thread} ${line}`);
  for (const event of printed.sort((a, b) => events.timeNs.at(a) - events.timeNs.at(b))) {
    const thread = threadOfEvent(trace, event);
    const isByUser = events.detail[event] === markCode.console || isUserTask(trace, events.task[event]);
    if (!isByUser && keysOf(event, thread).every((key) => ofChildren.has(key))) forwarded.add(event);
    for (const key of keysOf(event, threads[thread].creator)) ofChildren.add(key);
  }
  return forwarded;
}
