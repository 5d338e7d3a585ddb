// What the timeline says that a wait was for.

import { expect, it } from 'vitest';
import { outgoingCallsOf } from '../../../src/analysis/activities/callStarts.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { describeSpan } from '../../../src/viewmodel/detail/describeSpan.ts';
import { waitTargetPhrases } from '../../../src/viewmodel/detail/waitTarget.ts';
import { plainText, taskTitle } from '../../../src/viewmodel/labels.ts';
import { storedTrace } from '../../support/storedRuleTraces.ts';

const textsOfWaits = (index: TraceIndex): readonly string[] =>
  Array.from({ length: index.trace.waits.count }, (_, wait) => plainText(waitTargetPhrases(index, wait)));

it('a wait for an outgoing call, and the call itself, say how long it was queued', () => {
  const index = new TraceIndex(storedTrace('slow-await/queuedCall.mjs'));
  const split = '[\\d.]+ s queued,(?: [\\d.]+ .s opening a connection,)? [\\d.]+ ms at the server';
  expect(textsOfWaits(index)).toContainEqual(expect.stringMatching(`^for GET \\S+/price \\(${split}\\)$`));
  const { facts } = describeSpan(index, outgoingCallsOf(index.trace)[0].at(-1)!);
  expect(plainText(facts.find(({ name }) => name === 'of which')!.value)).toMatch(new RegExp(`^${split}, .* for the body$`));
});

it('the promise callbacks of Node.js and libraries have no numbers', () => {
  const index = new TraceIndex(storedTrace('answered-twice/handlerTwice.mjs'));
  const titles = Array.from({ length: index.trace.tasks.count }, (_, task) => taskTitle(index, task));
  expect(new Set(titles.filter((title) => title.startsWith('promise callback')))).toEqual(new Set(['promise callback']));
});

it('no wait is said to be for such a callback', () => {
  const texts = textsOfWaits(new TraceIndex(storedTrace('answered-twice/handlerTwice.mjs')));
  expect(texts).not.toContain('for promise callback');
});

it('a wait for the body of a response says that its call is presumed', () => {
  const texts = textsOfWaits(new TraceIndex(storedTrace('slow-await/slowBody.mjs')));
  expect(texts).toContainEqual(expect.stringMatching(/^probably for GET \S+\/report \([\d.]+ ms for the body\)$/));
});
