// The rule `ignored-backpressure`: code that keeps writing to a stream that is full.

import { translatableText } from '../../../model/texts/translatableText.ts';
import { nameOfSource, sourceLocation } from '../../../model/trace/sourceLocation.ts';
import { adviceForOverfill, amountOf, findOverfills } from '../../failures/overfilledBuffers.ts';
import { findingId, relatedAt } from '../../findings/finding.ts';
import type { Found, Rule } from '../../findings/rule.ts';
import { mergeAlike, placeOf } from '../../waitGraph/describeWaits.ts';

export const ignoredBackpressure: Rule = {
  name: 'ignored-backpressure',
  question: 'Which line writes faster than its stream can take?',
  help: [
    '`write` and `push` return `false` when the buffer of a stream is full, but they accept the chunk anyway. Code that goes on keeps all of its data in memory. The finding is at the line that writes, also through a library.',
    "Write `if (!stream.write(chunk)) await once(stream, 'drain')`, or pass an async generator to `pipeline`. With a web stream, await `writer.ready`, or enqueue in `pull`.",
    'The rule reports a buffer of 32 times its high-water mark that has grown to 1,000 objects or 8 MB over several turns of the event loop, or to 100,000 objects or 32 MB within one. It works at every level, for the streams of Node.js, `readable-stream`, `through2` and `streamx`, for a paused `minipass`, and for web streams. The size is recorded whenever it has grown by half, so the finding is there before the heap is full.',
  ].join('\n\n'),
  severity: 'warning',
  suggestion: null,
  find: (trace) =>
    mergeAlike(
      findOverfills(trace).map((fill): Found => {
        const [location, name] = [sourceLocation(trace, fill.source), nameOfSource(trace, fill.source)];
        const stream = placeOf(trace, fill.streamSource) === placeOf(trace, fill.source) ? 0 : fill.streamSource;
        return {
          id: findingId('overfilled', location, name),
          severity: 'warning',
          name,
          location,
          count: 1,
          evidence: [{ kind: 'task', index: fill.task }],
          message: translatableText(
            'This line keeps writing to a stream that is full: at least {0} were waiting in its buffer.',
            amountOf(fill),
          ),
          suggestion: adviceForOverfill(fill),
          related: relatedAt(trace, stream, translatableText('The stream was created here')),
        };
      }),
    ),
};
