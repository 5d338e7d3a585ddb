// Names the command of a test runner after its tests.
//
//   node /shop/node_modules/vitest/vitest.mjs run '--testNamePattern=^cart (> )?adds$' ./cart.test.ts   →   cart.test.ts › cart › adds

import { type TestRunner, testRunners, titleSeparator } from '../model/testRunners.ts';
import { baseName } from '../model/trace/sourceLocation.ts';

/** Playwright Test selects a test by its line. */
const testFile = /^[^-].*\.[cm]?[jt]sx?(?::\d+)?$/s;

/** Null unless the command starts a runner directly, and ends with a test file. */
export function titleOfTests(command: readonly string[]): string | null {
  // The words after the script are its own arguments.
  const scriptAt = command.findIndex((word) => testFile.test(word));
  const ofNode = command.slice(0, scriptAt + 1);
  const runner = testRunners.find((each) => ofNode.some((word) => startsRunner(word, each)));
  if (runner === undefined) return null;

  const [, filterOption] = runner.args;
  const words = command.filter((word) => !startsRunner(word, runner));
  const files = words.slice(words.findLastIndex((word) => !testFile.test(word)) + 1);
  if (files.length === 0) return null;
  if (filterOption === null) return files.map((pattern) => baseName(pattern.replaceAll('\\.', '.'))).join(' ');

  const filter = words.find((word) => word.startsWith(`${filterOption}=`));
  const titles = filter === undefined ? [] : titlesIn(filter.slice(filterOption.length + 1));
  return [files.map(baseName).join(' '), ...titles].join(titleSeparator);
}

function startsRunner(word: string, { name, script, args: [before] }: TestRunner): boolean {
  if (script === null) return before.includes(word);
  return word.replaceAll('\\', '/').endsWith(`node_modules/${name}/${script}`);
}

/** Reverses the pattern that the editor builds from the titles of a test and its suites. */
function titlesIn(pattern: string): readonly string[] {
  const titles = pattern.replace(/^\^/, '').replace(/[$ ]$/, '').split(' (> )?');
  return titles.map((title) => title.replaceAll(/\\(.)|\.\*/g, (_, escaped: string | undefined) => escaped ?? '…'));
}
