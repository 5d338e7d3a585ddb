// Finds the first failed test in the output of a test runner, with its assertion and its line.

import type { Place } from '../model/schedule/lockstep.ts';
import { maskSecrets } from '../model/texts/secrets.ts';
import { isInPackageFolder } from '../model/userCode.ts';
import { errorLine, failedTestLine, joinMessage, linesOf } from './run.ts';

export interface FailedTest {
  readonly name: string;
  readonly error: string;
}

/** The error of a test follows its name within so many lines. */
const maxDistance = 8;

/** `root`: the folder in which the command has run. The result is empty if no test has failed. */
export function findFailedTest(output: string, root: string): { readonly test?: FailedTest; readonly place?: Place } {
  const lines = linesOf(output);
  let testAt = -1;
  for (const [at, line] of lines.entries()) {
    if (failedTestLine.test(line) && line !== '● Console') testAt = at;
    else if (testAt >= 0 && at - testAt <= maxDistance && errorLine.test(line)) {
      // Mocha prints the suites and the test on lines of their own.
      const title = /^\d/.test(lines[testAt]!) ? lines.slice(testAt, at).join(' ') : lines[testAt]!;
      const name = title.replace(/^not ok \d+ - |^\S+ +/, '').replace(/ \([\d.]+m?s\)$|:$/, '');
      const rest = lines.slice(at);
      const end = rest.findIndex((each) => failedTestLine.test(each));
      const [place = null] = rest.slice(1, end < 0 ? undefined : end).flatMap((each) => placeIn(each, root) ?? []);
      return { test: { name: maskSecrets(name), error: maskSecrets(joinMessage(rest)) }, place };
    }
  }
  return {};
}

/** Null unless the line is a frame of a stack in the user's code. */
function placeIn(frame: string, root: string): Place {
  const relative = frame.replace(`file://${encodeURI(root)}/`, '').replace(`${root}/`, '');
  const [, file, line, column] = /(?:^|[ (])([^ (/:][^ (:]*\.[cm]?[jt]sx?):(\d+):(\d+)\)?(?: \{)?$/.exec(relative) ?? [];
  if (file === undefined || isInPackageFolder(file) || frame.startsWith('test at ')) return null;
  return { file: `./${file}`, line: Number(line), column: Number(column) };
}
