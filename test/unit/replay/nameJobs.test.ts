// The name of a job whose worker has masked it.

import { expect, it } from 'vitest';
import { activityCode, spanCode } from '../../../src/model/codes.ts';
import { observationTypes } from '../../../src/model/facts/observations.ts';
import { replay } from '../../../src/replay/replay.ts';
import { segmentOf, testManifest } from '../../support/recordStream.ts';

const job = { handoff: 'job', library: 'Queue', channel: 'pay', channelKey: 1, idKey: 7 };

function observe(records, atNs: number, kind: string, fields: object): void {
  records.observation(atNs, observationTypes[kind].code, 0, observationTypes[kind].fields.encode(fields));
}

function namesOfJob(isSearched: boolean): readonly string[] {
  const { spans, strings, lanes } = replay(testManifest, [
    segmentOf({ pid: 1 }, (records) => observe(records, 1e6, 'handoffSent', { ...job, send: 1, name: 'charge' })),
    segmentOf({ pid: 2 }, (records) => {
      records.activityStart(2e6, 1, spanCode.job, 'pay/:id');
      observe(records, 2e6, 'handoffReceived', { ...job, activity: 1, attempt: 1 });
      if (isSearched) observe(records, 2e6, 'injectionStep', { activity: 1, step: 'chosen' });
      records.activityEnd(3e6, 1, spanCode.job, 'pay/:id', 0, activityCode.succeeded, '', 0);
    }),
  ]);
  return [strings[spans.name[0]], lanes[spans.lane[0]].name];
}

it('a job and its lane have the name that the sender has recorded', () => {
  expect(namesOfJob(false)).toEqual(['pay/charge', 'pay/charge']);
});

it('in a search for retries, a job keeps the name by which its worker knows it', () => {
  expect(namesOfJob(true)).toEqual(['pay/:id', 'pay/:id']);
});
