// Records the tests of all supported runners, without a reporter or any other change to the user's project.

import { inPackages, runnerNamed } from '../../../model/testRunners.ts';
import type { Loading } from '../../loading/installLoading.ts';
import type { Feature, Listening, Tracer } from '../../sources/feature.ts';
import { watchAva } from './ava.ts';
import { ExpectedErrors } from './expectedErrors.ts';
import { watchJest } from './jest.ts';
import { watchMocha } from './mocha.ts';
import { watchNodeTest } from './nodeTest.ts';
import { watchPlaywright } from './playwright.ts';
import { watchRunnerCommands } from './runnerCommands.ts';
import { watchTap } from './tap.ts';
import { TestRecorder } from './testRecorder.ts';
import { watchVitest } from './vitest.ts';

export const testRunners: Feature = { name: 'tests', level: 'watch', start: installTests };

function installTests(tracer: Tracer): Listening {
  const expected = new ExpectedErrors(tracer.recorder);
  if (tracer.loading !== undefined) watchRunners(tracer, tracer.loading, new TestRecorder(tracer, expected));
  return {
    uncaughtException: () => expected.beforeListeners('uncaughtException', undefined),
    unhandledRejection: (_reason, promise) => expected.beforeListeners('unhandledRejection', promise),
    rejectionHandled: (promise) => expected.onRejectionHandled(promise),
  };
}

function watchRunners({ recorder, resources, isAttached }: Tracer, loading: Loading, tests: TestRecorder): void {
  const { triggers } = loading;
  triggers.add('tests', inPackages(runnerNamed('vitest').evaluators.slice(0, 1)), () =>
    triggers.onUserCode('tests', (globals) => watchVitest(globals, tests)),
  );
  triggers.add('tests', inPackages(runnerNamed('jest').evaluators.slice(0, 1)), () =>
    triggers.onUserCode('tests', (globals) => watchJest(globals, tests)),
  );
  watchRunnerCommands(loading, recorder, !isAttached);
  watchNodeTest(resources, tests);
  watchMocha(loading, tests);
  watchPlaywright(loading, tests);
  watchAva(loading, tests);
  watchTap(resources, tests);
}
