// Records the tests of all supported runners, without a reporter or any other change to the user's project.

import { isMainThread } from 'node:worker_threads';
import { inPackages, runnerNamed } from '../../../model/testRunners.ts';
import type { Loading } from '../../loading/installLoading.ts';
import { dataPipesOf } from '../../sources/dataPipes.ts';
import type { Feature, Listening, Tracer } from '../../sources/feature.ts';
import { watchAva } from './ava.ts';
import { ExpectedErrors } from './expectedErrors.ts';
import { watchJest } from './jest.ts';
import { watchMocha } from './mocha.ts';
import { watchNodeTest } from './nodeTest.ts';
import { watchPlaywright } from './playwright.ts';
import { isIsolatingRunner } from './runnerProcess.ts';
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

function watchRunners(tracer: Tracer, loading: Loading, tests: TestRecorder): void {
  const { resources } = tracer;
  const { triggers } = loading;
  triggers.add('tests', inPackages(runnerNamed('vitest').evaluators.slice(0, 1)), () =>
    triggers.onUserCode('tests', (globals) => watchVitest(globals, tests)),
  );
  triggers.add('tests', inPackages(runnerNamed('jest').evaluators.slice(0, 1)), () =>
    triggers.onUserCode('tests', (globals) => watchJest(globals, tests)),
  );
  watchRunnerCommands(loading, tracer);
  watchNodeTest(resources, tests);
  watchMocha(loading, tests);
  watchPlaywright(loading, tests);
  watchAva(loading, tests);
  watchTap(resources, tests);
}

/** The scripts that the packages of the runners install as commands. */
const commands =
  /\/node_modules\/(?:(vitest)\/vitest\.mjs|(jest)(?:-cli)?\/bin\/jest\.js|(mocha)\/bin\/(?:mocha\.js|_mocha)|@?(playwright)(?:\/test)?\/cli\.js|(ava)\/entrypoints\/cli\.m?js|(tap)\/dist\/esm\/run\.mjs)$/;

function watchRunnerCommands({ triggers }: Loading, tracer: Tracer): void {
  if (!isMainThread) return;
  const recordRunner = (name: string, isIsolating: boolean): void => {
    tracer.recorder.observe('runnerStarted', 0, { name, isFromStart: !tracer.isAttached, isIsolating });
    dataPipesOf(tracer).isRunner = true;
  };
  if (process.execArgv.includes('--test')) recordRunner('node --test', isIsolatingRunner());
  triggers.add('tests', commands, (url) => {
    const name = commands.exec(url)!.slice(1).join('');
    // Playwright's command also installs and opens browsers.
    if (name !== 'playwright' || process.argv[2] === 'test') recordRunner(name, false);
  });
}
