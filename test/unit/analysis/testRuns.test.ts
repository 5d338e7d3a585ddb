// What is reported about a runner that fails outside of its tests, and about the errors that hooks provoke.

import { describe, expect, it } from 'vitest';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import type { RunManifest } from '../../../src/model/contract/launch.ts';
import { observationTypes } from '../../../src/model/facts/observations.ts';
import { type ActivityOutcome, activityOutcomes, codeOf, markKinds, spanKinds } from '../../../src/model/vocabulary.ts';
import { replay, type SegmentInput } from '../../../src/replay/replay.ts';
import { segmentOf, testManifest } from '../../support/recordStream.ts';

/** `runner`, `crash`, `hook fails`, `start NAME`, `OUTCOME NAME`, a whole test as `NAME: OUTCOME`, or a child process that runs to its end. */
type Step = string | Process;
type Process = readonly [exitCode: number, ...steps: Step[]];

const testKind = codeOf(spanKinds, 'test');
const { runnerStarted, suiteFailed } = observationTypes;

/** `severity name` for each finding. */
function judge(program: Process, manifest: Partial<RunManifest> = {}): readonly string[] {
  const segments: SegmentInput[] = [];
  let [nowNs, pids] = [0, 0];
  const tick = (): number => (nowNs += 1000);
  const run = ([exitCode, ...steps]: Process, parentPid: number): void => {
    const [pid, startNs] = [++pids, tick()];
    const timed = steps
      .flatMap((step): Step[] => (typeof step === 'string' ? step.replace(/(.*): (.*)/, 'start $1|$2 $1').split('|') : [step]))
      .map((step) => {
        const [atNs, child] = [tick(), pids + 1];
        if (typeof step !== 'string') run(step, pid);
        return { step, atNs, child, endNs: tick() };
      });
    segments[pid - 1] = segmentOf({ pid, parentPid, startNs }, (records) => {
      let id = 0;
      for (const { step, atNs, child, endNs } of timed) {
        const [, word, name] = /(\S+) ?(.*)/.exec(String(step))!;
        if (typeof step !== 'string') {
          records.spawnProcess(atNs, child, 'node');
          records.processExited(endNs, child, step[0], '');
        } else if (word === 'runner')
          records.observation(
            atNs,
            runnerStarted.code,
            0,
            runnerStarted.fields.encode({ name: 'runner', isFromStart: true, isIsolating: false }),
          );
        else if (word === 'hook')
          records.observation(atNs, suiteFailed.code, 0, suiteFailed.fields.encode({ name: 'hook', isHook: true, error: '' }));
        else if (word === 'crash') records.mark(atNs, codeOf(markKinds, 'uncaughtException'), 'Error: boom');
        else if (word === 'start') records.activityStart(atNs, ++id, testKind, name);
        else records.activityEnd(atNs, id, testKind, name, 0, codeOf(activityOutcomes, word as ActivityOutcome), '', 0);
      }
      records.end(tick(), exitCode, 0);
    });
  };
  run(program, 0);
  const trace = replay({ ...testManifest, ended: { code: program[0], signal: null, atNs: tick() }, ...manifest }, segments);
  return collectFindings(trace).map(({ severity, rule, name }) => `${severity} ${rule === 'test-failed' ? name : 'crash'}`);
}

const crash: Process = [1, 'crash'];

describe('a runner that fails', () => {
  it.each<[string, Process, readonly string[]]>([
    ['before any test is an error', [1, 'runner'], ['error runner']],
    ['behind a wrapper, after passing tests, is an error', [1, [1, 'runner', [0, 'a: succeeded']]], ['error runner']],
    ['is reported once if it has started itself again', [1, 'runner', [1, 'runner']], ['error runner']],
    ['is information if the command succeeds', [0, [1, 'runner']], ['information runner']],
    ['is explained by a test', [1, 'runner', [0, 'a: failed']], ['error a']],
    ['is explained by a hook', [1, 'runner', 'hook fails'], ['error hook']],
    ['is explained by an uncaught error', [1, 'runner', crash], ['error crash']],
    ['is not explained by another runner', [1, [1, 'runner', 'a: failed'], [1, 'runner']], ['error a', 'error runner']],
    ['is not explained by a provoked error', [1, 'runner', 'start a', crash, 'succeeded a'], ['error runner', 'information crash']],
    ['after Ctrl+C is not reported', [130, 'runner'], []],
    ['in a passing test is not reported', [1, 'start a', [1, 'runner'], 'succeeded a', 'b: failed'], ['error b']],
    [
      'is not explained by the tests of a runner that a passing test has started',
      [1, 'runner', 'start a', [1, 'runner', 'b: failed'], 'succeeded a'],
      ['error runner', 'information b'],
    ],
  ])('%s', (_title, program, expected) => expect(judge(program)).toEqual(expected));

  it('is not reported if it was stopped, or if an excerpt lacks its start', () => {
    expect(judge([1, 'runner'], { ended: { code: 1, signal: null, stoppedNs: 2500, atNs: 9000 } })).toEqual([]);
    expect(judge([1, 'runner'], { excerpt: { fromNs: 1500, toNs: 9000, runNs: 9000 } })).toEqual([]);
  });
});

describe('the error of a child that a hook has started', () => {
  it.each<[string, Process, readonly string[]]>([
    ['is information if all tests pass', [0, crash, 'A › a: succeeded'], ['information crash']],
    ['is information if an earlier test fails', [1, 'b: failed', crash, 'A › a: succeeded'], ['error b', 'information crash']],
    ['is information if a later suite fails', [1, crash, 'A › a: succeeded', 'B › b: failed'], ['error B › b', 'information crash']],
    ['is information in a teardown', [0, 'a: succeeded', crash], ['information crash']],
    ['is an error if a test of its suite fails', [1, crash, 'A › B › a: succeeded', 'A › b: failed'], ['error A › b', 'error crash']],
    ['is an error if the hook fails', [1, crash, 'hook fails', 'B › b: succeeded'], ['error hook', 'error crash']],
    ['is an error if a test has started the child', [1, 'start a', crash, 'failed a', 'b: succeeded'], ['error a', 'error crash']],
  ])('%s', (_title, program, expected) => expect(judge(program)).toEqual(expected));
});
