// Finds the lines where tests start, with regular expressions instead of a parser, which would be too slow for a code lens.

import { testCalls } from '../../model/testRunners.ts';

export interface TestLine {
  /** Starts at 0. */
  readonly line: number;
  /** Whether the text up to the next test seems to wait for something. Otherwise, it has only one order. */
  readonly isAsync: boolean;
}

const testStart = new RegExp(
  `^\\s*(?:await )?(?:${testCalls.test}|${testCalls.rareTest})(?:\\.(?:only|concurrent|sequential))*(?:\\(\\s*(?:['"\`]|$)|\\.(?:each|for)\\b)`,
);
const waits = /\b(?:async|await|done|Promise|then|resolves|rejects|setTimeout|setImmediate)\b/;

const definesTest = new RegExp(`^(?:async )?function (?:${testCalls.test})\\b`, 'm');

/** A script with a test function of its own needs no runner. */
export function isTestFile(text: string): boolean {
  return findTestLines(text).length > 0 && !definesTest.test(text);
}

/** O(n) in the length of the text. */
export function findTestLines(text: string): readonly TestLine[] {
  const lines = text.split(/\r?\n/);
  const starts = lines.flatMap((each, line) => (testStart.test(each) ? [line] : []));
  return starts.map((line, index) => ({ line, isAsync: lines.slice(line, starts[index + 1]).some((each) => waits.test(each)) }));
}
