// The sites that the scheduler finds in a stack, in the words with which `explore` describes their operations.

import { expect, it } from 'vitest';
import { describeOperation } from '../../../src/explore/describeStep.ts';
import { Project } from '../../../src/scheduler/project.ts';
import { type Site, Sites } from '../../../src/scheduler/sites.ts';
import { translateText } from '../../../src/text/translate.ts';

const [readFile, writeFile] = ['Object.readFile node:fs:1', 'writeFile node:fs:2'];
const [load, save] = ['load /app/node_modules/db/store.js:20', 'save /app/node_modules/db/store.js:30'];
const main = (line: number) => `main /app/app.js:${line}`;

function frameOf(text: string) {
  const [, name, file, line] = /^(\S+) (.+):(\d+)$/.exec(text)!;
  return {
    getMethodName: () => null,
    getFunctionName: () => name,
    getFileName: () => file,
    getLineNumber: () => Number(line),
    getColumnNumber: () => 1,
    isAsync: () => false,
  };
}

function withStack<Result>(frames: readonly string[], action: () => Result): Result {
  const { prepareStackTrace } = Error;
  Error.prepareStackTrace = () => ['capture /tool/scheduler.cjs:1', ...frames].map(frameOf);
  try {
    return action();
  } finally {
    Error.prepareStackTrace = prepareStackTrace;
  }
}

/** Each stack, with its innermost frame first, starts an operation in the callback of the previous one. */
function describeChain(...stacks: readonly (readonly string[])[]) {
  const logged = {};
  const internals = { errors: { overrideStackTrace: new WeakMap() } };
  const log = { write: ([, key, site]) => Object.assign(logged, { [key]: site }) };
  const scripts = { findOriginal: (location) => location };
  const sites = withStack([], () => new Sites(internals as never, new Project('/app'), log as never, scripts as never));
  let running: Site | undefined;
  return stacks.map((stack) => {
    running = withStack(stack, () => sites.current('FSREQCALLBACK', running));
    return translateText(describeOperation({ sites: logged } as never, `${running.key}.1#0`));
  });
}

it('an operation that a package starts in a callback is caused by the line that has called the package, not called from it', () => {
  expect(describeChain([readFile, load, main(3)], [writeFile, save], [readFile, load], [writeFile, save, main(4)])).toEqual([
    'readFile (db/store.js:20, called from app.js:3)',
    'writeFile (db/store.js:30, caused by app.js:3)',
    'readFile (db/store.js:20, caused by app.js:3)',
    'writeFile (db/store.js:30, called from app.js:4)',
  ]);
});

it('an operation that Node.js continues with belongs to the outermost function of Node.js that the program has called', () => {
  expect(describeChain(['open node:fs:9', readFile, main(3), main(8)], ['read node:fs:5'])).toEqual([
    'readFile (app.js:3)',
    'readFile (app.js:3)',
  ]);
});

it('a turn of fake timers has the line that has asked for it, and jsdom is no part of Jest', () => {
  const turn = ['setImmediate node:timers:1', 'tickAsync /app/node_modules/vitest/timers.js:7', main(3)];
  const dom = ['setTimeout node:timers:2', 'start /app/node_modules/jest-environment-jsdom/node_modules/jsdom/Window.js:5', main(4)];
  expect(describeChain(turn, dom)).toEqual([
    'setImmediate of the test runner (app.js:3)',
    'setTimeout (jsdom/Window.js:5, called from app.js:4)',
  ]);
});

it('the operations of a test runner and of the module loader are not those of the program', () => {
  const runner = [writeFile, 'report /app/node_modules/mocha/runner.js:7'];
  const loader = [readFile, 'getSource node:internal/modules/esm/load:1', main(3)];
  expect(describeChain(runner, loader)).toEqual(['writeFile of the test runner', 'an operation of Node.js']);
});
