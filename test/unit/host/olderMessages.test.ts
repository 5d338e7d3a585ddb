// The messages of errors in a run of an earlier release, whose tracer did not know the literals of the code.

import { expect, it } from 'vitest';
import { recordedErrorsOf } from '../../../src/analysis/errors/recordedErrors.ts';
import { maskOlderRun } from '../../../src/host/traces/maskRun.ts';
import { observationTypes } from '../../../src/model/facts/observations.ts';
import { findPrivateData, withoutValues } from '../../../src/model/stored/withoutValues.ts';
import { activityOutcomes, codeOf, markKinds, spanKinds } from '../../../src/model/vocabulary.ts';
import { replay } from '../../../src/replay/replay.ts';
import { segmentOf, testManifest } from '../../support/recordStream.ts';

/** The run as it is read. `masking`: the edition of the rules with which it was written. */
function readRun(masking, write) {
  const thread = segmentOf({ pid: 1 }, (records) => {
    const observe = (type, fields) => records.observation(1, observationTypes[type].code, 0, observationTypes[type].fields.encode(fields));
    write(observe, records);
  });
  return maskOlderRun({ manifest: { ...testManifest, masking }, threads: [thread], damage: null });
}

const bytesOf = ({ threads }) => Buffer.concat(threads[0].frames.map(({ payload }) => payload)).toString();
const factsOf = (run) => recordedErrorsOf(replay(run.manifest, run.threads)).map(({ facts }) => facts);

it.each([
  ['backup -u root -pswordfish shop exited with 1', 'backup -u root -pswordfish shop exited with 1'],
  ['Command failed: backup -pswordfish', 'Command failed: backup -p***'],
  [`Duplicate entry 'O'swordfish' doesn't fit`, `Duplicate entry '***'t fit`],
  ['Token "swordfish', 'Token "***'],
])('the message %j of a failed job loses its quotes, and is not shared', (text, shown) => {
  const run = readRun(1, (observe) => {
    observe('error', { error: 1, className: 'Error', text: 'handled before' });
    observe('errorStep', { error: 1, step: 'caught' });
    observe('error', { error: 2, className: 'DatabaseError', errorCode: '22P02', text, table: 'users' });
    observe('handlerFailed', { activity: 1, error: 2 });
  });
  expect(factsOf(run).map((facts) => facts.text)).toEqual(['', shown]);
  expect(factsOf(withoutValues(run))[1]).toMatchObject({ className: 'DatabaseError', errorCode: '22P02', text: '', table: 'users' });
  expect(bytesOf(withoutValues(run))).not.toContain('swordfish');
});

it('a message that was written after a failure opens whole, and is not shared', () => {
  const run = readRun(2, (observe) => {
    observe('error', { error: 1, className: 'Error' });
    observe('errorStep', { error: 1, step: 'caught' });
    observe('errorMessage', { error: 1, text: 'unknown reset code swordfish' });
  });
  expect(factsOf(run)[0].text).toBe('unknown reset code swordfish');
  expect(findPrivateData(run)).toBe('values');
  expect(bytesOf(withoutValues(run))).not.toContain('swordfish');
});

it('a crash, a failed test and the output lose their secrets, and a test keeps its name and the values of its assertion', () => {
  const failed = [1, 1, codeOf(spanKinds, 'test'), 'saves the shop', 0, codeOf(activityOutcomes, 'failed')];
  const run = readRun(2, (_, records) => {
    records.mark(1, codeOf(markKinds, 'console'), "{ pass: 'swordfish' }");
    records.mark(1, codeOf(markKinds, 'uncaughtException'), 'Error: Command failed: backup -pswordfish');
    records.activityEnd(...failed, 'Command failed: restore -pswordfish', 0);
    records.activityEnd(...failed, `'ada1' !== 'grace1'`, 0);
  });
  expect(bytesOf(run)).toMatch(/pass: '\*{3}'.*backup -p\*{3}.*saves the shop.*restore -p\*{3}.*'ada1' !== 'grace1'/s);
  expect(bytesOf(run)).not.toContain('swordfish');
});
