// The headline counts the same requests as the lanes and the table.

import { expect, it } from 'vitest';
import { codeOf, spanKinds } from '../../../../src/model/vocabulary.ts';
import { replay } from '../../../../src/replay/replay.ts';
import { segmentOf, testManifest } from '../../../support/recordStream.ts';
import { declareServer, ms, serve } from '../../../support/servedRequests.ts';
import { sourceOfTrace } from '../../../support/sourceOfTrace.ts';

const segment = segmentOf({}, (records) => {
  declareServer(records);
  serve(records, { id: 1, atMs: 10 });
  for (const id of [2, 3]) records.activityStart(20 * ms, id, codeOf(spanKinds, 'request'), 'GET /slow');
  records.turnEnd(30 * ms);
});

it.each([
  ['3 requests so far, 2 unfinished', testManifest],
  ['Handled 1 request in 2.00 s, and left 2 unfinished', { ...testManifest, ended: { atNs: 2e9, code: null, signal: 'SIGINT' } }],
])('beside a table of 3 requests, it is "%s"', async (headline, manifest) => {
  const source = sourceOfTrace(replay(manifest, [segment], { live: manifest === testManifest }));
  expect([(await source.overview()).activities.request, (await source.runStory()).headline]).toEqual([3, headline]);
});
