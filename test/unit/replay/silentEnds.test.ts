// What replay concludes about a thread without the addon that wrote nothing for the last two seconds before it was killed.

import { expect, it } from 'vitest';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { spanKinds } from '../../../src/model/vocabulary.ts';
import { replay } from '../../../src/replay/replay.ts';
import { segmentOf, testManifest } from '../../support/recordStream.ts';

/** `bufferSizes`: what the thread has said about its buffer, in order. */
function killedAfter(bufferSizes: readonly number[], atNs = 2e9): Trace {
  const segment = segmentOf({}, (records) => {
    records.mark(1, 0, 'last');
    for (const bytes of bufferSizes) records.buffering(bytes);
  });
  return replay({ ...testManifest, ended: { atNs, code: null, signal: 'SIGKILL' } }, [segment]);
}

it('a thread that was working has a stall without a place, and a gap until its end', () => {
  const { header, spans } = killedAfter([0, 1024]);
  expect(header.endlessStalls).toEqual([{ pid: 1, startNs: 120e6, name: '', file: '', line: 0 }]);
  expect([spanKinds[spans.kind[0]], spans.endNs.at(0)]).toEqual(['gap', 2e9]);
  expect(header.gaps).toEqual([expect.stringContaining('Its event loop may have been blocked since 0.120 s')]);
});

it.each([
  ['was waiting', [0, 1024, 0], 2e9],
  ['is from a release that did not report waits', [], 2e9],
  ['had only just begun to work', [0, 1024], 300e6],
])('a thread that %s has neither', (_name, bufferSizes, atNs) => {
  const { header, spans } = killedAfter(bufferSizes, atNs);
  expect([header.endlessStalls, spans.count]).toEqual([undefined, 0]);
});
