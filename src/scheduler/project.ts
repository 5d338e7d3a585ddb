// Classifies source files: user code, packages and test runners.

import { isAbsolute, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { inPackages, testRunners } from '../model/testRunners.ts';
import { isInPackage } from '../model/userCode.ts';

const runnerFiles = inPackages(testRunners.flatMap(({ internals }) => internals));
const runnerPackages = inPackages(testRunners.flatMap(({ name, commands, internals }) => [name, ...commands, ...internals]));
/** The DOM of a test works for that test, also if it is installed below Jest's adapter. */
const environments = inPackages(['jest-environment-jsdom/node_modules/jsdom']);
/** Tools load these before they run any test, and often in a process that runs none. */
const configurations = /(\.config|\.workspace|rc)\.[cm]?[jt]s\b[^/]*$/;

export class Project {
  readonly #root: string;

  constructor(root: string) {
    this.#root = root;
  }

  /** Converts the name of a script to a path that is the same in every copy of the project: relative, with forward slashes. */
  pathOf(script: string): string {
    const path = script.startsWith('file:///') ? fileURLToPath(script) : script;
    if (!isAbsolute(path)) return path;
    const inProject = relative(this.#root, path);
    return (inProject.startsWith('..') || isAbsolute(inProject) ? path : `./${inProject}`).replaceAll('\\', '/');
  }

  /** Removes the project's folder from a text. */
  withoutRoot(text: string): string {
    return text.replaceAll(this.#root, '');
  }
}

/** All of these take the result of {@link Project.pathOf}. */
export function isTestRunner(path: string): boolean {
  return path.startsWith('node:internal/test_runner/') || (runnerFiles.test(path) && !environments.test(path));
}

export function isInRunnerPackage(path: string): boolean {
  return runnerPackages.test(path);
}

/** Whether loading this file starts the program or the tests. */
export function isEntryToUserCode(path: string): boolean {
  return path.startsWith('./') && !isInPackage(path) && !configurations.test(path);
}
