// Follows the tests of Vitest 3 to 5 through the state of its worker.

import type { ActivityOutcome } from '../../../model/vocabulary.ts';
import { observeProperty } from './observe.ts';
import type { TestRecorder } from './testRecorder.ts';

interface VitestTask {
  readonly type: string;
  readonly name: string;
  readonly mode?: string;
  readonly suite?: VitestTask;
  /** Only a file has it. */
  readonly filepath?: string;
  readonly file?: VitestTask;
  /** Only with the option `includeTaskLocation`. */
  readonly location?: { readonly line: number; readonly column: number };
  readonly tasks?: readonly VitestTask[];
  readonly result?: {
    readonly state: string;
    readonly startTime?: number;
    readonly duration?: number;
    readonly errors?: readonly unknown[];
  };
}

const outcomes: Readonly<Record<string, ActivityOutcome>> = { pass: 'succeeded', fail: 'failed', skip: 'skipped' };

const reported = new WeakSet<VitestTask>();
const searched = new WeakSet<VitestTask>();

/** Vitest assigns a test to `current` when it starts, its suite when it has ended, and nothing after the last file. */
export function watchVitest(globals: object, tests: TestRecorder): void {
  const worker: { current?: VitestTask; config?: { testNamePattern?: unknown } } | undefined = Reflect.get(globals, '__vitest_worker__');
  if (worker === undefined) return;
  const running = new Set<VitestTask>();
  const suites = new Set<VitestTask>();
  observeProperty(worker, 'current', (task, previous) => {
    // Concurrent tests end in any order. Until a test has a duration, a hook or a retry can still change its state.
    for (const test of running) {
      const { result } = test;
      if (result === undefined || (result.duration === undefined && result.state !== 'skip')) continue;
      running.delete(test);
      if (result.state === 'fail' && test.location && test.file?.filepath)
        tests.locate(titlesOf(test), { ...test.location, file: test.file.filepath, name: '' });
      tests.end(test, outcomes[result.state] ?? 'unknown', result.errors?.[0]);
    }
    for (const each of [previous, task]) if (each?.type === 'suite' && !reported.has(each)) suites.add(each);
    for (const suite of suites) if (reportSuite(suite, tests)) suites.delete(suite);
    tests.setFinished(task === undefined);
    tests.enterFile(task?.filepath ?? task?.file?.filepath);
    // A pattern marks all other tests as skipped.
    if (task?.type === 'suite' && !worker.config?.testNamePattern) recordSkipped(task, tests);
    if (task?.type !== 'test') return;
    running.add(task);
    tests.start(task, titlesOf(task));
  });
}

/** Vitest never assigns a skipped test to `current`. A file has no tasks while it is collected. */
function recordSkipped(task: VitestTask, tests: TestRecorder): void {
  if (searched.has(task) || task.tasks?.length === 0) return;
  searched.add(task);
  for (const each of task.tasks ?? []) recordSkipped(each, tests);
  if (task.type === 'test' && (task.mode === 'skip' || task.mode === 'todo')) tests.skip(titlesOf(task));
}

/** Reports the first error of the suite itself. Returns whether it has ended. */
function reportSuite(suite: VitestTask, tests: TestRecorder): boolean {
  const { result, filepath } = suite;
  const error = result?.errors?.[0];
  if (error === undefined) return result?.duration !== undefined;
  reported.add(suite);
  if (result?.startTime === undefined || !hasTest(suite, () => true)) tests.failSuite(titlesOf(suite), error);
  else {
    const hook = hasTest(suite, (test) => test.result?.startTime !== undefined) ? 'afterAll' : 'beforeAll';
    tests.failHook(filepath === undefined ? titlesOf(suite) : [], hook, error);
  }
  return true;
}

function hasTest(task: VitestTask, matches: (test: VitestTask) => boolean): boolean {
  return task.tasks?.some((each) => hasTest(each, matches)) ?? matches(task);
}

function titlesOf({ suite, name }: VitestTask): readonly string[] {
  return suite === undefined ? [name] : [...titlesOf(suite), name];
}
