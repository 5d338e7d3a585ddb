// Follows the tests of Vitest 3 to 5 through the state of its worker.

import type { ActivityOutcome } from '../../model/vocabulary.ts';
import { observeProperty } from './observe.ts';
import type { TestRecorder } from './testRecorder.ts';

interface VitestTask {
  readonly type: string;
  readonly name: string;
  readonly suite?: VitestTask;
  readonly result?: { readonly state: string; readonly duration?: number; readonly errors?: readonly unknown[] };
}

const outcomes: Readonly<Record<string, ActivityOutcome>> = { pass: 'succeeded', fail: 'failed', skip: 'skipped' };

/** Vitest assigns a test to `current` when it starts, its suite when it has ended, and nothing after the last file. */
export function watchVitest(globals: object, tests: TestRecorder): void {
  const worker: { current?: VitestTask } | undefined = Reflect.get(globals, '__vitest_worker__');
  if (worker === undefined) return;
  const running = new Set<VitestTask>();
  observeProperty(worker, 'current', (task) => {
    // Concurrent tests end in any order. Until a test has a duration, a hook or a retry can still change its state.
    for (const test of running) {
      const { result } = test;
      if (result === undefined || (result.duration === undefined && result.state !== 'skip')) continue;
      running.delete(test);
      tests.end(test, outcomes[result.state] ?? 'unknown', result.errors?.[0]);
    }
    tests.setFinished(task === undefined);
    if (task?.type !== 'test') return;
    running.add(task);
    tests.start(task, titlesOf(task));
  });
}

function titlesOf({ suite, name }: VitestTask): readonly string[] {
  return suite === undefined ? [name] : [...titlesOf(suite), name];
}
