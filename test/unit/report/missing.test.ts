// What a report says about losses, and about threads without full detail.

import { expect, it } from 'vitest';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { replay } from '../../../src/replay/replay.ts';
import { describeNoFindings, missingTexts } from '../../../src/report/missing.ts';
import { segmentOf, testManifest } from '../../support/recordStream.ts';

const mixedText = 'Only part of the run has full detail, so some problems are found only with --level full.';

/** Has a thread for each letter. One with `w` changes to level `watch`. */
function traceOf(levels: string, level: 'auto' | 'watch' = 'auto'): Trace {
  const segments = [...levels].map((letter, threadId) =>
    segmentOf({ threadId, name: threadId === 0 ? 'main.js' : 'worker.js' }, (records) => {
      records.turnEnd(0);
      if (letter === 'w') records.watchStart(10);
      records.end(1000, 0, 0);
    }),
  );
  return replay({ ...testManifest, level }, segments);
}

const withHeader = (trace: Trace, fields: Partial<Trace['header']>): Trace => ({ ...trace, header: { ...trace.header, ...fields } });

it.each([
  ['ff', []],
  ['ww', [mixedText]],
  ['wf', [`${mixedText} Threads without full detail: main.js.`]],
  ['ffw', [`${mixedText} Threads without full detail: worker 2.`]],
  ['fwwwwwww', [`${mixedText} Threads without full detail: worker 1, worker 2, worker 3, worker 4, worker 5 and 2 more.`]],
])('names the threads that were not fully checked, unless none was: %s', (levels, texts) => {
  expect(missingTexts(traceOf(levels))).toEqual(texts);
});

it('a timeline is incomplete if the level auto has dropped detail, but not if the user has chosen the level', () => {
  expect(describeNoFindings(traceOf('fw'))).toMatch(/^Incomplete/);
  expect(describeNoFindings(traceOf('ww', 'watch'))).toMatch(/^No problems found\. Some can be found only at/);
});

it('names them by their ids in an excerpt, which may lack other threads of the same file', () => {
  const trace = withHeader(traceOf('ffw'), { excerpt: { fromNs: 5, toNs: 1000, runNs: 1000 } });
  expect(missingTexts(trace)).toEqual([
    `${mixedText} Threads without full detail: worker.js (thread 2 of process ${trace.threads[2].pid}).`,
  ]);
});

it('names the level watch', () => {
  expect(missingTexts(traceOf('ff', 'watch'))).toEqual([expect.stringMatching(/^Level watch omits short calls and waits.*full\.$/)]);
});

it('gives the number of lost records only if it is an estimate, because a gap contains the exact one', () => {
  const gaps = ['Thread 2: 70 records were lost because the disk was full.'];
  const textsFor = (lostAtMost: number): readonly string[] => missingTexts(withHeader(traceOf('f'), { gaps, lost: 70, lostAtMost }));
  expect([textsFor(70), textsFor(80)]).toEqual([gaps, [...gaps, 'up to 80 records lost']]);
});
