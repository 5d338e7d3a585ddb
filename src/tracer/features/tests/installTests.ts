// Records the tests of all supported runners, without a reporter or any other change to the user's project.

import { inPackages, runnerNamed } from '../../../model/testRunners.ts';
import type { Feature, Tracer } from '../../sources/feature.ts';
import { watchAva } from './ava.ts';
import { expectedErrorsOf } from './expectedErrors.ts';
import { watchJest } from './jest.ts';
import { watchMocha } from './mocha.ts';
import { watchNodeTest } from './nodeTest.ts';
import { watchPlaywright } from './playwright.ts';
import { watchRunnerCommands } from './runnerCommands.ts';
import { watchTap } from './tap.ts';
import { TestRecorder } from './testRecorder.ts';
import { watchVitest } from './vitest.ts';

export const testRunners: Feature = { name: 'tests', level: 'watch', start: installTests };

function installTests(tracer: Tracer): void {
  const { recorder, resources, loading, contract } = tracer;
  if (loading === undefined) return;
  const { triggers } = loading;
  const tests = new TestRecorder(recorder, resources, loading.placeOf, expectedErrorsOf(tracer), contract.recordsOutput);
  triggers.add('tests', inPackages(runnerNamed('vitest').evaluators.slice(0, 1)), () =>
    triggers.onUserCode('tests', (globals) => watchVitest(globals, tests)),
  );
  triggers.add('tests', inPackages(runnerNamed('jest').evaluators.slice(0, 1)), () =>
    triggers.onUserCode('tests', (globals) => watchJest(globals, tests)),
  );
  watchRunnerCommands(loading, recorder);
  watchNodeTest(resources, tests);
  watchMocha(loading, tests);
  watchPlaywright(loading, tests);
  watchAva(loading, tests);
  watchTap(resources, tests);
}
