// Follows the tests of Mocha through the events of its runner.

import type { EventEmitter } from 'node:events';
import type { ActivityOutcome } from '../../model/vocabulary.ts';
import type { Loading } from '../loading/installLoading.ts';
import { guarded } from '../patching/patchMethod.ts';
import { exportsOf, observeMethod } from './observe.ts';
import type { TestRecorder } from './testRecorder.ts';

interface Runnable {
  readonly type: 'test' | 'hook';
  titlePath(): readonly string[];
}

const outcomeOfEvent: Readonly<Record<string, ActivityOutcome>> = {
  pass: 'succeeded',
  fail: 'failed',
  pending: 'skipped',
  retry: 'retried',
};

export function watchMocha({ triggers, registerPatch }: Loading, tests: TestRecorder): void {
  triggers.add(/\/node_modules\/mocha\/lib\/mocha\.c?js$/, (url) => {
    let isPatched = false;
    triggers.onUserCode(() => {
      const prototype = isPatched ? undefined : exportsOf<{ readonly Runner?: typeof EventEmitter }>(url)?.Runner?.prototype;
      if (prototype === undefined) return;
      isPatched = true;
      observeMethod(prototype, 'run', registerPatch, (runner: EventEmitter) => listenTo(runner, tests));
    });
  });
}

function listenTo(runner: EventEmitter, tests: TestRecorder): void {
  let current: Runnable | undefined;
  runner.on('test', (test: Runnable) => {
    current = test;
    guarded(() => tests.start(test, test.titlePath()));
  });
  for (const [event, outcome] of Object.entries(outcomeOfEvent)) {
    runner.prependListener(event, (runnable: Runnable, error: unknown) =>
      // After a `beforeEach` hook has failed, its test has no further events.
      guarded(() => tests.end((runnable.type === 'hook' && current) || runnable, outcome, error)),
    );
  }
}
