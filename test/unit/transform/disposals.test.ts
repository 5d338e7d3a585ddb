// The probes of `using` change neither the order of microtasks nor the errors of a program.

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { instrument } from './instrument.ts';
import { createTaskModel, runProgram } from './taskModel.ts';

const javascript = { fileName: 'program.mjs', format: 'module', typescript: false } as const;

const syncResource = fc.constantFrom(
  'null',
  "{ [Symbol.dispose]() { note('sync'); return later(1); } }",
  "{ [Symbol.dispose]() { note('sync'); throw new Error('sync'); } }",
  "{ get [Symbol.dispose]() { note('read'); return () => note('sync'); } }",
);
const asyncResource = fc.oneof(
  syncResource,
  fc.constantFrom(
    'undefined',
    "{ async [Symbol.asyncDispose]() { note('async'); await later(1); } }",
    "{ [Symbol.asyncDispose]() { note('thenable'); return thenable(1); } }",
    "{ name: 'own', [Symbol.asyncDispose]() { note(this.name); } }",
    "{ [Symbol.asyncDispose]() { throw new Error('thrown'); } }",
    '{ [Symbol.asyncDispose]: failure }',
  ),
);
const declaration = fc.oneof(
  fc.tuple(fc.constant('using'), fc.array(syncResource, { minLength: 1, maxLength: 2 })),
  fc.tuple(fc.constant('await using'), fc.array(asyncResource, { minLength: 1, maxLength: 3 })),
);
type Declaration = readonly [keywords: string, values: readonly string[]];

const declare = ([keywords, values]: Declaration, at: number): string =>
  `${keywords} ${values.map((value, index) => `r${at}_${index} = ${value}`).join(',\n')}`;
const scopes: readonly ((all: readonly Declaration[], body: string) => string)[] = [
  (all, body) => `{ ${all.map(declare).join('\n')}\n${body} }`,
  (all, body) => `await (async () => { ${all.map(declare).join(';')};${body} })();`,
  ([[keywords, values]], body) => `for (${keywords} item of [${values}]) { const item = 1; ${body} }`,
  ([[keywords, values]], body) => `next: for await (${keywords} item of [${values}]) { ${body} continue next; }`,
  ([first], body) => `let passes = 0; next: for (${declare(first, 0)}; passes++ < 2; ) { ${body} continue next; }`,
];

/** `note` logs how many microtasks have run. */
function programOf(code: string): string {
  return `async function main() {
    let ticks = 0;
    const count = () => ++ticks < 60 && queueMicrotask(count);
    const note = (text) => log(ticks + ' ' + text);
    count();
    try { ${code} } catch (error) { note(error.name + ': ' + error.message); }
    note('end');
  }`;
}

async function expectSameOutput(code: string): Promise<void> {
  const source = programOf(code);
  expect(await runProgram(instrument(source, javascript), createTaskModel())).toEqual(await runProgram(source, null));
}

it('property: disposes the same resources in the same microtasks as without probes @variant', async () => {
  const body = fc.constantFrom('', 'await later(1);', 'await failure();', "throw new Error('body');", 'return later(1);');
  const declarations = fc.array(declaration, { minLength: 1, maxLength: 4 });
  await fc.assert(
    fc.asyncProperty(fc.constantFrom(...scopes), declarations, body, (scope, all, code) => expectSameOutput(scope(all, code))),
    { numRuns: 300 },
  );
});

it.each(['1', '{}', '{ [Symbol.asyncDispose]: 1 }', '{ [Symbol.dispose]: 1 }'])('keeps the error for the resource %s', (value) =>
  expectSameOutput(`await using resource = ${value}; note('unreachable');`),
);
