// Remapping the selections of a view to a newer generation of a live trace.

import { expect, it } from 'vitest';
import { codeOf, transports } from '../../../../src/model/vocabulary.ts';
import type { FullTrace } from '../../../../src/viewmodel/live/fullTrace.ts';
import { LiveRun, remapBetween } from '../../../support/liveRun.ts';
import { segmentOf, testManifest } from '../../../support/recordStream.ts';

const broadcastChannel = codeOf(transports, 'broadcastChannel');

it('remapRefs distinguishes the messages of one broadcast when another receiver appears', () => {
  const sender = segmentOf({ threadId: 0 }, (records) => {
    records.endpoint(broadcastChannel, '10 news');
    records.send(1000, 1, 5, []);
  });
  const reader = (threadId: number) =>
    segmentOf({ threadId }, (records) => {
      records.endpoint(broadcastChannel, '10 news');
      records.receive(2000 + threadId, 1, 0, []);
    });
  const run = new LiveRun(testManifest, 4);
  [sender, reader(2), reader(3)].forEach(({ frames }, thread) => {
    run.push(thread, [...frames]);
  });
  const before = run.assemble(true);
  run.push(3, [...reader(1).frames]);
  const after = run.assemble(true);
  const readers = ({ trace }: FullTrace, message: number): number => {
    const event = trace.messages.receive[message];
    return trace.threads.find(({ firstEvent, endEvent }) => event >= firstEvent && event < endEvent)!.threadId;
  };
  expect([before.trace.messages.count, after.trace.messages.count]).toEqual([2, 3]);
  const remapRefs = remapBetween(before, after);
  const remapped = [0, 1].map((index) => remapRefs({ kind: 'message', index }));
  expect(remapped.map((selection) => readers(after, selection!.index))).toEqual([0, 1].map((message) => readers(before, message)));
});
