// A rule applies to the threads that have the records which it needs.

import { expect, it } from 'vitest';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { observationTypes } from '../../../src/model/facts/observations.ts';
import { replay } from '../../../src/replay/replay.ts';
import { segmentOf, site, testManifest } from '../../support/recordStream.ts';

/** The threads in which `message-race` finds a result that has overwritten a newer one. */
function racingThreads(watched: readonly number[]): readonly unknown[] {
  const segments = [0, 1].map((threadId) =>
    segmentOf({ threadId }, (records) => {
      records.sourceFile(`/app/${threadId}.ts`, [site('access', 'latest', 3)]);
      const { code, fields } = observationTypes.secondAccess;
      records.observation(9e6, code, 1, fields.encode({ access: 'response', firstSource: 1, firstNs: 2e6, otherSource: 1, otherNs: 5e6 }));
      if (watched.includes(threadId)) records.watchStart(10e6);
      records.end(20e6, 0, 0);
    }),
  );
  const findings = collectFindings(replay({ ...testManifest, level: 'auto' }, segments));
  return findings.filter(({ rule }) => rule === 'message-race').map(({ location }) => location?.file);
}

it('a thread that changes to level watch turns a rule off only for itself', () => {
  expect([[], [1], [0], [0, 1]].map(racingThreads)).toEqual([['/app/0.ts', '/app/1.ts'], ['/app/0.ts'], ['/app/1.ts'], []]);
});
