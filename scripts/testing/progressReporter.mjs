// A reporter for vitest that tells test.mjs how many files have ended.

import { writeSync } from 'node:fs';

/** The standard streams of vitest lead to its log. */
const progressDescriptor = 3;

// biome-ignore lint/style/noDefaultExport: vitest loads a reporter by its default export.
export default class ProgressReporter {
  #files = 0;
  #ended = 0;
  #failed = 0;

  onTestRunStart(files) {
    this.#files = files.length;
    this.#report();
  }

  onTestModuleEnd(file) {
    this.#ended++;
    if (!file.ok()) this.#failed++;
    this.#report();
  }

  #report() {
    const failures = this.#failed === 0 ? '' : `, ${this.#failed} with failures`;
    writeSync(progressDescriptor, `${this.#ended} of ${this.#files} files${failures}\n`);
  }
}
