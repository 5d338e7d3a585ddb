// An event has the same vector clock at a breakpoint, where the trace is a prefix of the run, and after the end.

import { expect, it } from 'vitest';
import { clockAt } from '../../../src/layout/diagram/eventClocks.ts';
import { eventAt, sequenceOfEvent, threadOfEvent } from '../../../src/model/trace/threadEvents.ts';
import { replay } from '../../../src/replay/replay.ts';
import { testManifest } from '../../support/recordStream.ts';
import { segmentsFromText, traceFromText } from '../../support/traceFromText.ts';

const runs = {
  'workers start after their messages were sent': [
    'A: spawn(B) spawn(C) send(m) send(n)                         recv(r)      join(B) a         recv(s)      join(C) exit',
    'B:                                   recv(m)         send(r)         exit',
    'C:                                           recv(n)                                send(s)         exit',
  ],
  'a worker is silent at first': [
    'A: spawn(B) spawn(C)                  send(m)                 recv(n) exit',
    'B:                   enter(f)                 recv(m)                 exit',
    'C:                           enter(g)                 send(n)         exit',
  ],
  'a worker ends without a message': [
    'A: spawn(B) a1      join(B) a2 spawn(C) send(m)              join(C) exit',
    'B:             exit',
    'C:                                              recv(m) exit',
  ],
  'the main thread is silent at first': [
    'A: spawn(B) spawn(C)                         recv(n) exit',
    'B:                   send(m)                         exit',
    'C:                           recv(m) send(n)         exit',
  ],
};

/** Has the tokens that end before this column, and no thread without a token. */
function stoppedAt(lines: readonly string[], column: number) {
  const cut = lines.map((line) => line.slice(0, `${line} `.lastIndexOf(' ', column)));
  const started = segmentsFromText(cut.join('\n')).filter((_, thread) => /: +\w/.test(cut[thread]));
  return replay(testManifest, started, { live: true });
}

it.each(Object.entries(runs))('each event keeps its clock if %s', (_, lines) => {
  const ended = traceFromText(lines.join('\n'), { atNs: 1e6, code: 0, signal: null });
  expect.hasAssertions();
  for (let column = 2; column < lines[0].length; column++) {
    const stopped = stoppedAt(lines, column);
    for (let event = 0; event < stopped.events.count; event++) {
      const { threadId } = stopped.threads[threadOfEvent(stopped, event)];
      const thread = ended.threads.find((each) => each.threadId === threadId);
      const same = eventAt(thread, sequenceOfEvent(stopped, event));
      const clock = clockAt(stopped, event);
      // A thread that gets its row later adds an entry.
      if (clock.length > 0) expect(clockAt(ended, same), `event ${event} at column ${column}`).toEqual(expect.arrayContaining(clock));
    }
  }
});
