// Records the tests of all supported runners, without a reporter or any other change to the user's project.

import { inPackages, runnerNamed } from '../../../model/testRunners.ts';
import type { Loading } from '../../loading/installLoading.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { AsyncResources } from '../../tasks/asyncResources.ts';
import { watchAva } from './ava.ts';
import type { ExpectedErrors } from './expectedErrors.ts';
import { watchJest } from './jest.ts';
import { watchMocha } from './mocha.ts';
import { watchNodeTest } from './nodeTest.ts';
import { watchPlaywright } from './playwright.ts';
import { watchRunnerCommands } from './runnerCommands.ts';
import { watchTap } from './tap.ts';
import { TestRecorder } from './testRecorder.ts';
import { watchVitest } from './vitest.ts';

export function installTests(
  recorder: Recorder,
  resources: AsyncResources,
  loading: Loading,
  expected: ExpectedErrors,
  recordsMessages: boolean,
): void {
  const { triggers } = loading;
  const tests = new TestRecorder(recorder, resources, loading.placeOf, expected, recordsMessages);
  triggers.add(inPackages(runnerNamed('vitest').evaluators.slice(0, 1)), () =>
    triggers.onUserCode((globals) => watchVitest(globals, tests)),
  );
  triggers.add(inPackages(runnerNamed('jest').evaluators.slice(0, 1)), () => triggers.onUserCode((globals) => watchJest(globals, tests)));
  watchRunnerCommands(loading, recorder);
  watchNodeTest(resources, tests, loading.registerPatch);
  watchMocha(loading, tests);
  watchPlaywright(loading, tests);
  watchAva(loading, tests);
  watchTap(resources, tests, loading.registerPatch);
}
