// Follows the tests of Mocha through the events of its runner.

import type { EventEmitter } from 'node:events';
import type { ActivityOutcome } from '../../../model/vocabulary.ts';
import { guarded } from '../../base/guard.ts';
import { exportsOf } from '../../base/loadedExports.ts';
import type { Loading } from '../../loading/installLoading.ts';
import { beforeCall } from './observe.ts';
import type { TestRecorder } from './testRecorder.ts';

interface Runnable {
  readonly type: 'test' | 'hook';
  readonly title: string;
  readonly fn?: object;
  readonly file?: string;
  titlePath(): readonly string[];
}

interface Mocha {
  readonly Runner?: typeof EventEmitter;
  readonly Suite: typeof EventEmitter;
}

const outcomeOfEvent: Readonly<Record<string, ActivityOutcome>> = {
  pass: 'succeeded',
  fail: 'failed',
  pending: 'skipped',
  retry: 'retried',
};

/** Errors as they were thrown. Before the runner reports one, it makes the paths in its stack relative. */
const unfiltered = new WeakMap<object, object>();
/** By the function of a hook or test, which retries share: an error with the stack of its definition. */
const definitions = new WeakMap<object, Error>();

export function watchMocha({ triggers }: Loading, tests: TestRecorder): void {
  triggers.add('tests', /\/node_modules\/mocha\/lib\/mocha\.c?js$/, (url) => {
    let isPatched = false;
    triggers.onUserCode('tests', () => {
      const mocha = isPatched ? undefined : exportsOf<Mocha>(url);
      if (mocha?.Runner === undefined) return;
      isPatched = true;
      const { prototype } = mocha.Runner;
      beforeCall(mocha.Suite.prototype, 'addTest', (_suite, { fn }: Runnable) => fn && definitions.set(fn, new Error()));
      beforeCall(mocha.Suite.prototype, '_createHook', (_suite, _title, fn) => {
        if (typeof fn === 'function') definitions.set(fn, new Error());
      });
      beforeCall(prototype, 'run', (runner: EventEmitter) => listenTo(runner, tests));
      beforeCall(prototype, 'fail', (_runner, failed: Runnable, error) => {
        if (failed.type === 'test' && failed.fn) tests.locate(failed.titlePath(), definitions.get(failed.fn));
        const thrown: Partial<Error> = Object(error);
        if (!unfiltered.has(thrown)) unfiltered.set(thrown, { message: thrown.message, stack: thrown.stack });
      });
    });
  });
}

function listenTo(runner: EventEmitter, tests: TestRecorder): void {
  let current: Runnable | undefined;
  runner.on('test', (test: Runnable) => {
    current = test;
    guarded('tests', () => {
      tests.enterFile(test.file);
      tests.start(test, test.titlePath());
    });
  });
  for (const [event, outcome] of Object.entries(outcomeOfEvent)) {
    runner.prependListener(event, (runnable: Runnable, reported: object) =>
      guarded('tests', () => {
        const error = unfiltered.get(reported) ?? reported;
        const definition = runnable.fn && definitions.get(runnable.fn);
        // A test that is skipped in its definition has no other event.
        if (outcome === 'skipped' && runnable.type === 'test' && runnable !== current) tests.skip(runnable.titlePath());
        else if (runnable.type !== 'hook') tests.end(runnable, outcome, error);
        // After a `beforeEach` hook has failed, its test has no further events.
        else if (current && tests.isRunning(current)) {
          if (outcome === 'failed') tests.locate(current.titlePath(), definition);
          tests.end(current, outcome, error);
        } else if (outcome === 'failed') tests.failHook(runnable.titlePath().slice(0, -1), kindOfHook(runnable), error, definition);
      }),
    );
  }
}

/** `before all` for `"before all" hook: connect in "shop"`. */
function kindOfHook({ title }: Runnable): string {
  return /^"(.*?)" hook/.exec(title)?.[1] ?? title;
}
