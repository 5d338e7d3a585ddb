// What the findings, the details, `why` and the export say about the errors of the stored runs of `request-failed`.

import { createHash } from 'node:crypto';
import { expect, it } from 'vitest';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { reportWhy } from '../../../src/cli/check/whyReport.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { otlpBatches } from '../../../src/interchange/otlp.ts';
import { decodeProtobuf, encodeRequest } from '../../../src/interchange/otlpProtobuf.ts';
import { newViewOptions } from '../../../src/layout/rows.ts';
import { translateText } from '../../../src/text/translate.ts';
import { sourceOfTrace } from '../../support/sourceOfTrace.ts';
import { storedPathOf } from '../../support/storedRuleTraces.ts';

const traceOf = (program: string) => loadTrace(storedPathOf(`request-failed/${program}`)).trace;

it('a failure is a warning, and only information during a passing test', () => {
  expect(['example.ts', 'passingTest.mjs'].map((name) => collectFindings(traceOf(name))[0].severity)).toEqual(['warning', 'information']);
});

it('the finding of the first error lists the services that have failed after it', () => {
  const [{ related }] = collectFindings(traceOf('services.mjs'));
  expect(related.map(({ location, message }) => `${location.line} ${translateText(message)}`).slice(-2)).toEqual([
    '23 Its caller GET /order then responded with 500: Error: The service responded with 500',
    '23 Its caller GET /checkout then responded with 500: Error: The service responded with 500',
  ]);
});

it('the picture of the finding has the throw and the call that has caught it', async () => {
  const source = sourceOfTrace(traceOf('example.ts'));
  const [{ subject }] = (await source.runStory()).findings;
  const { picture } = (await source.rows({ ...newViewOptions, axis: 'auto', subject })).swimLanes;
  const marked = picture.steps.filter(({ isMarked }) => isMarked);
  expect(marked.map(({ effects }) => effects[0])).toEqual(['throws TypeError at example.ts:10', 'catches TypeError']);
});

it('the details of a request list the error that it has handled', async () => {
  const trace = traceOf('handled.mjs');
  const [item] = collectFindings(trace).find(({ name }) => name === 'GET /caught').evidence;
  const { lead } = await sourceOfTrace(trace).detail(item);
  expect(lead.map((line) => line.map(({ text }) => text).join(''))).toContain('handled error: Error: cache miss handled.mjs:7');
});

it('why has the error of a line and the calls that it has passed, without --variables', () => {
  const { error } = reportWhy(traceOf('example.ts'), { target: 'example.ts:10' });
  expect(error.message).toMatch(
    /^example.ts:10 threw 2 recorded errors. The last was TypeError: .* \(GET \/users\/:id responded with 500\)$/,
  );
  expect(error.related.map(({ place }) => place.line)).toEqual([15, 16, 17]);
});

it('the spans of a failed request and of the call that threw have an exception event', () => {
  const hash = (text: string): string => createHash('sha256').update(text).digest('hex');
  const [{ request }] = otlpBatches(traceOf('example.ts'), { fromNs: 0, toNs: Number.POSITIVE_INFINITY }, hash);
  const decoded = decodeProtobuf(encodeRequest(request), 'Request');
  const failed = decoded.resourceSpans.flatMap(({ scopeSpans }) => scopeSpans[0].spans).filter(({ events }) => events !== undefined);
  expect(failed.map(({ name }) => name)).toEqual(['nameOf', 'nameOf', 'GET /users/:id', 'GET /users/:id']);
  const [{ name, attributes }] = failed.at(-1).events;
  expect({ name, ...Object.fromEntries(attributes.map(({ key, value }) => [key, value.stringValue])) }).toEqual({
    name: 'exception',
    'exception.type': 'TypeError',
    'exception.message': "Cannot read properties of undefined (reading 'name')",
    'exception.stacktrace': expect.stringMatching(/^TypeError: .*\n {4}at .*example.ts:10:/),
  });
});
