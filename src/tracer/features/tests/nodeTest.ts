// Follows the tests of `node:test` through its internal class `Test`, which is an async resource.
//
// Its diagnostics channels are no alternative: Node 22 lacks them, they don't report the final outcome, and a subscriber adds stack frames.

import { fileURLToPath } from 'node:url';
import type { ActivityOutcome } from '../../../model/vocabulary.ts';
import type { ErrorPlace } from '../../loading/errorPlaces.ts';
import type { RecordedResources } from '../../tasks/asyncResources.ts';
import { beforeCall } from './observe.ts';
import type { TestRecorder } from './testRecorder.ts';

interface NodeTest {
  readonly name: string;
  readonly parent: NodeTest | null;
  readonly passed: boolean;
  readonly skipped: boolean;
  readonly isTodo: boolean;
  readonly error: (Error & { readonly failureType?: string }) | null;
  readonly loc?: { readonly file: string; readonly line: number; readonly column: number };
  readonly reportedType?: string;
  /** This and the next are set for hooks. */
  readonly hookType?: string;
  readonly parentTest?: NodeTest;
  asyncId(): number;
}

export function watchNodeTest(resources: RecordedResources, tests: TestRecorder): void {
  let isPatched = false;
  resources.onInit('tests', ['Test'], (_asyncId, _type, resource) => {
    const prototype = Object.getPrototypeOf(resource) as object;
    if (!Object.hasOwn(prototype, 'getReportDetails')) return;
    // The first instance is the root, which Node.js creates itself.
    if (isPatched) return tests.define();
    isPatched = true;
    // Unlike `run` and `postRun`, these methods are never on the stack of user code.
    beforeCall(prototype, 'computeInheritedHooks', (test: NodeTest) => {
      // Suites, hooks and whole files are instances of subclasses.
      if (Object.getPrototypeOf(test) === prototype) tests.start(test, titlesOf(test), test.asyncId());
    });
    beforeCall(prototype, 'getReportDetails', (test: NodeTest) => tests.end(test, outcomeOf(test), test.error?.cause ?? test.error));
    beforeCall(prototype, 'fail', (failed: NodeTest, error: NodeTest['error']) => {
      if (failed.error !== null) return;
      if (tests.isRunning(failed)) tests.locate(titlesOf(failed), placeOf(failed));
      failOutsideOfTests(failed, error, tests);
    });
  });
}

/** The error of a hook that runs for a test becomes that of the test. */
function failOutsideOfTests(failed: NodeTest, error: NodeTest['error'], tests: TestRecorder): void {
  const { hookType, parentTest: owner } = failed;
  if (owner === undefined) {
    if (failed.reportedType === 'suite' && error?.failureType === 'testCodeFailure') tests.failSuite(titlesOf(failed), error.cause);
  } else if ((hookType === 'before' || hookType === 'after') && !tests.isRunning(owner))
    tests.failHook(titlesOf(owner), hookType, error?.cause ?? error, placeOf(failed));
}

function placeOf({ loc }: NodeTest): ErrorPlace | undefined {
  return loc?.file ? { ...loc, file: loc.file.startsWith('file:') ? fileURLToPath(loc.file) : loc.file, name: '' } : undefined;
}

function outcomeOf({ passed, skipped, isTodo }: NodeTest): ActivityOutcome {
  if (isTodo || (skipped && passed)) return 'skipped';
  return passed ? 'succeeded' : 'failed';
}

function titlesOf({ parent, name }: NodeTest): readonly string[] {
  return parent === null ? [] : [...titlesOf(parent), name];
}
