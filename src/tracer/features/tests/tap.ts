// Follows the tests of tap through the async resource that each of them has.

import { basename, resolve } from 'node:path';
import { guarded } from '../../base/guard.ts';
import type { ErrorPlace } from '../../loading/errorPlaces.ts';
import type { RecordedResources } from '../../tasks/asyncResources.ts';
import { beforeCall, observeProperty } from './observe.ts';
import type { TestRecorder } from './testRecorder.ts';

interface CallSite {
  readonly fileName?: string;
  readonly lineNumber?: number;
  readonly columnNumber?: number;
}

interface Failure {
  readonly name?: string;
  /** Whether it only sums up a subtest. */
  readonly closingTestPoint?: boolean;
  readonly diag?: {
    readonly diff?: string;
    readonly at?: CallSite;
  } | null;
}

interface TapTest {
  readonly name: string;
  readonly parent?: TapTest;
  readonly options: { readonly skip?: unknown; readonly todo?: unknown; readonly silent?: boolean; readonly at?: CallSite };
  readonly start: bigint;
  readonly results?: { readonly ok: boolean; readonly failures: readonly Failure[] };
}

/** By error: the test that has failed with it. The error of a teardown also goes to the parent of that test. */
const failedWith = new WeakMap<object, TapTest>();

export function watchTap(resources: RecordedResources, tests: TestRecorder): void {
  const thrown = new WeakMap<TapTest, readonly unknown[]>();
  let isPatched = false;
  resources.onInit('tests', ['tap.TAP', 'tap.Test'], (asyncId, _type, resource) =>
    whenConstructed(resource, (test) => {
      if (!isPatched) beforeCall(baseOf(test), 'threw', (self: TapTest, error) => thrown.set(self, [...(thrown.get(self) ?? []), error]));
      isPatched = true;
      observeProperty(test, 'start', () => {
        const { skip, todo, silent } = test.options;
        if (test.parent && !skip && !todo && !silent) tests.start(test, titlesOf(test), asyncId);
      });
      observeProperty(test, 'results', () => end(test, thrown.get(test) ?? [], tests));
    }),
  );
}

/** The resource gets its test after the hook `init`, and the constructor of the test then enters it. */
function whenConstructed(resource: object, listener: (test: TapTest) => void): void {
  Object.defineProperty(resource, 'runInAsyncScope', {
    configurable: true,
    get() {
      Reflect.deleteProperty(resource, 'runInAsyncScope');
      guarded('tests', () => listener(Reflect.get(resource, 'test')));
      return Reflect.get(resource, 'runInAsyncScope');
    },
  });
}

function baseOf(test: object): object {
  let base = test;
  while (!Object.hasOwn(base, 'runMain') || !Object.hasOwn(base, 'threw')) base = Object.getPrototypeOf(base);
  return base;
}

function end(test: TapTest, errors: readonly unknown[], tests: TestRecorder): void {
  if (test.results === undefined) return;
  const isOfSubtest = (error: unknown): boolean => failedWith.get(Object(error))?.parent === test;
  const repeated = errors.filter(isOfSubtest) as readonly Error[];
  const thrown = errors.find((each) => !isOfSubtest(each));
  const failure = test.results.failures.find(
    ({ closingTestPoint, name }) => !closingTestPoint && !repeated.some(({ message }) => message === name),
  );
  if (tests.isRunning(test)) for (const each of [thrown, ...repeated]) failedWith.set(Object(each), test);
  const error = (thrown as Error | undefined)?.stack || failure === undefined ? thrown : toError(failure);
  if (test.parent && !test.results.ok) tests.locate(titlesOf(test), placeOf(test.options.at));
  if (test.parent) tests.end(test, test.results.ok && thrown === undefined ? 'succeeded' : 'failed', error);
  else if (error !== undefined) tests.failSuite([basename(process.argv[1] ?? '')], error);
}

function toError({ name = '', diag }: Failure): { readonly message: string; readonly place: ErrorPlace | undefined } {
  // A unified diff has no space after its signs.
  const diff = (diag?.diff ?? '').replaceAll(/^(?:([-+])\1\1 |([-+]))/gm, '$1$2 ');
  return { message: diff === '' ? name : `${name}:\n${diff}`, place: placeOf(diag?.at) };
}

function placeOf(at: CallSite | undefined): ErrorPlace | undefined {
  const { fileName, lineNumber, columnNumber = 1 } = at ?? {};
  return fileName && lineNumber ? { file: resolve(fileName), line: lineNumber, column: columnNumber, name: '' } : undefined;
}

function titlesOf({ parent, name }: TapTest): readonly string[] {
  return parent === undefined ? [] : [...titlesOf(parent), name];
}
