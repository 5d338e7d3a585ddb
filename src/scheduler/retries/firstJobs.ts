// Finds the first job of each kind in each test, among all threads of a run.

import { closeSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { attempt } from '../../model/attempt.ts';
import { hashText } from '../../model/schedule/random.ts';

// A test can mock the module.
const files = { closeSync, openSync, readFileSync, writeFileSync };

export class FirstJobs {
  readonly #folder: string;
  readonly #latestTestPath: string;
  #ownTest: string | undefined;

  /** `folder`: that of the run's logs. */
  constructor(folder: string) {
    this.#folder = folder;
    this.#latestTestPath = join(folder, 'latest-test');
  }

  /** The test that has started last in this thread. For a worker that runs no tests, it is the last one of any thread. */
  get test(): string {
    return this.#ownTest ?? attempt(() => files.readFileSync(this.#latestTestPath, 'utf8')) ?? '';
  }

  startTest(name: string): void {
    this.#ownTest = name;
    files.writeFileSync(this.#latestTestPath, name);
  }

  /** Returns true only once in a run, so a job that another worker tries again is not disturbed twice. */
  claim(kind: string, test: string): boolean {
    const path = join(this.#folder, `job-${hashText(JSON.stringify([kind, test]))}`);
    const descriptor = attempt(() => files.openSync(path, 'wx'));
    if (descriptor !== undefined) files.closeSync(descriptor);
    return descriptor !== undefined;
  }
}
