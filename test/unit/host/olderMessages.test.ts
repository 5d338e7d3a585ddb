// The messages of errors in a run whose tracer wrote all of them, and masked less.

import { expect, it } from 'vitest';
import { maskOlderRun } from '../../../src/host/traces/maskRun.ts';
import { observationTypes } from '../../../src/model/facts/observations.ts';
import { activityOutcomes, codeOf, markKinds, spanKinds } from '../../../src/model/vocabulary.ts';
import { segmentOf, testManifest } from '../../support/recordStream.ts';

const failedCommand = { className: 'Error', text: 'Command failed: backup -u root -pswordfish shop\n' };
const ofDatabase = { className: 'DatabaseError', errorCode: '22P02', text: 'invalid input syntax for type json' };

/** The bytes of the run as it is read. The program has handled the error `first`, and `fail` writes what follows. */
function readAfter(first, fail): string {
  const thread = segmentOf({ pid: 1 }, (records) => {
    const observe = (type, fields) => records.observation(1, observationTypes[type].code, 0, observationTypes[type].fields.encode(fields));
    observe('error', { error: 1, ...first });
    observe('errorStep', { error: 1, step: 'caught' });
    fail(records, observe);
  });
  const { masking: _, ...manifest } = testManifest;
  const { threads } = maskOlderRun({ manifest, threads: [thread], damage: null });
  return Buffer.concat(threads[0].frames.map(({ payload }) => payload)).toString();
}

it.each([
  [failedCommand, 'backup -u root -pswordfish shop exited with 1', 'backup -u *** -p*** *** exited with 1'],
  [
    { className: 'SyntaxError', text: 'Cannot convert 12swordfish to a BigInt' },
    'id: Cannot convert 12swordfish to a BigInt',
    'id: Cannot convert *** to',
  ],
  [{ className: 'TypeError', text: 'Invalid URL' }, '{"code":"ERR_INVALID_URL","input":"swordfish"}', '{***'],
  [ofDatabase, 'Token "swordfish" is invalid.', 'Token "***" is invalid.'],
  [ofDatabase, 'Symbol(swordfish1) could not be cloned.', 'Symbol(***) could not be cloned.'],
])('after %j, the error of a job or a process loses the input in %j', (first, text, masked) => {
  const ofJob = readAfter(first, (_, observe) => {
    observe('error', { error: 2, className: 'Error', text });
    observe('handlerFailed', { activity: 1, error: 2 });
  });
  const ofProcess = readAfter(first, (records) => records.mark(1, codeOf(markKinds, 'uncaughtException'), `Error: ${text}`));
  for (const read of [ofJob, ofProcess]) {
    expect(read).toContain(masked);
    expect(read).not.toContain('swordfish');
  }
});

it('a failed test loses the input that it repeats, and keeps its name and the values of its assertion', () => {
  const failTest = (text) => (records) =>
    records.activityEnd(1, 1, codeOf(spanKinds, 'test'), 'saves the shop', 0, codeOf(activityOutcomes, 'failed'), text, 0);
  expect(readAfter(failedCommand, failTest('swordfish was refused'))).toMatch(/saves the shop.*\*{3} was refused/s);
  const text = `'ada1' !== 'grace1'`;
  expect(readAfter({ className: 'AssertionError', errorCode: 'ERR_ASSERTION', text }, failTest(text))).toContain(text);
});
