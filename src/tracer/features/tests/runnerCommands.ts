// Records that a process is the command of a test runner, whose exit code is therefore the result of a test run.

import { isMainThread } from 'node:worker_threads';
import type { Loading } from '../../loading/installLoading.ts';
import type { Recorder } from '../../recording/recorder.ts';
import { isIsolatingRunner } from './runnerProcess.ts';

/** The scripts that the packages of the runners install as commands. */
const commands =
  /\/node_modules\/(?:(vitest)\/vitest\.mjs|(jest)(?:-cli)?\/bin\/jest\.js|(mocha)\/bin\/(?:mocha\.js|_mocha)|@?(playwright)(?:\/test)?\/cli\.js|(ava)\/entrypoints\/cli\.m?js|(tap)\/dist\/esm\/run\.mjs)$/;

export function watchRunnerCommands({ triggers }: Loading, recorder: Recorder, isFromStart: boolean): void {
  if (!isMainThread) return;
  if (process.execArgv.includes('--test'))
    recorder.observe('runnerStarted', 0, { name: 'node --test', isFromStart, isIsolating: isIsolatingRunner() });
  triggers.add('tests', commands, (url) => {
    const name = commands.exec(url)!.slice(1).join('');
    // Playwright's command also installs and opens browsers.
    if (name !== 'playwright' || process.argv[2] === 'test')
      recorder.observe('runnerStarted', 0, { name, isFromStart, isIsolating: false });
  });
}
