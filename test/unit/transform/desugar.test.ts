// Enums and namespaces that are rewritten as JavaScript, compared with the output of esbuild.

import { stripTypeScriptTypes } from 'node:module';
import { inspect } from 'node:util';
import { transformSync } from 'esbuild';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { byEffort } from '../../support/thorough.ts';
import { instrument } from './instrument.ts';

/** Runs a script and returns `result` as text, or the name of the error that the script throws. */
function evaluate(script: string, result: string): string {
  try {
    return inspect(new Function(`${script}\nreturn ${result};`)(), { depth: 9, compact: false });
  } catch (error) {
    if (error instanceof SyntaxError) throw new Error(script, { cause: error });
    return (error as Error).name;
  }
}

const compile = (source: string): string => stripTypeScriptTypes(instrument(source));
const compileWithEsbuild = (source: string): string => transformSync(source, { loader: 'ts', target: 'es2022', keepNames: true }).code;

function expectSame(source: string, result: string): void {
  expect(evaluate(compile(source), result)).toBe(evaluate(compileWithEsbuild(source), result));
}

const memberNames = ['A', 'B', 'C', "'d e'", 'delete', 'G'] as const;
const texts = "|1|-2|1.5|'text'|`template`|A|E.A|'x' + 1|A + 1|1 << 3|~A|E['A']|outer|outer.length|(2 as number)";
const member = fc.tuple(
  fc.constantFrom(...memberNames),
  fc.constantFrom(...texts.split('|')),
  fc.constantFrom('', ' ', ' /* , */ ', '\n// ,\n'),
);

/** Members with unique names. A member gets a value if it cannot be derived from the member before it. */
function enumBody(members: readonly (readonly [string, string, string])[], continues: boolean): string {
  const seen = new Set<string>(continues ? ['A'] : []);
  let isNumber = !continues;
  let body = continues ? 'A = 40, F = A,' : '';
  for (const [name, value, gap] of members) {
    if (seen.has(name)) continue;
    const isEarly = /\bA\b/.test(value) && !seen.has('A');
    const given = isEarly || (value === '' && !isNumber) ? '7' : value;
    isNumber = given === '' ? isNumber : /^-?[\d.]+$|<<|\(2/.test(given);
    seen.add(name);
    body += `${name}${given === '' ? '' : `${gap}= ${given}`}${gap},${gap}`;
  }
  return body;
}

describe('transform, for enums', () => {
  it('property: creates the same objects as esbuild', async () => {
    await fc.assert(
      fc.property(fc.array(member), fc.array(member), fc.constantFrom('', 'const '), (first, second, modifier) => {
        const blocks = [enumBody(first, false), enumBody(second, true)].map((body) => `${modifier}enum E {${body}}`);
        expectSame(`const outer: any = 3; ${blocks.join(' ')}`, 'E');
      }),
    );
  });
});

const variables = ['a', 'b', 'c', 'f'] as const;
const use = fc.constantFrom(
  ...variables.map((name) => `typeof ${name} === 'number' ? ${name} : 0`),
  'probe(() => [a, b])',
  '{ a, b }',
  '((a: number) => a)(3)',
  '[1].map((b) => b)',
);
const statement = fc.oneof(
  fc
    .tuple(fc.constantFrom('export const', 'export let', 'export var', 'const', 'var'), fc.constantFrom(...variables), use)
    .map(([kind, name, value]) => `${kind} ${name}: any = ${value};`),
  fc.constantFrom(...variables).map((name) => `export function ${name}() { return 1; }`),
  fc.constantFrom(...variables).map((name) => `export class ${name} { k = 1; }`),
  fc.constantFrom(...variables).map((name) => `export namespace ${name} { export const a = 5; export const deep = { a }; }`),
  fc.constantFrom(...variables).map((name) => `export enum ${name} { X, Y = X + 2 }`),
  fc.constant('export const { c, ...rest }: any = { c: [2], z: 1 };'),
  fc.constant('{ const a = 4; log.push(a); }'),
  fc.constant('for (const b of [6]) { log.push(b); }'),
  use.map((value) => `log.push(${value});`),
);

/** Statements of a namespace block that declare each name only once. */
const block = fc.array(statement, { maxLength: 5 }).map((statements) => {
  const seen = new Set<string>();
  return statements.filter((text) => {
    const name = /^(?:export )?(?:const|let|var|function|class|namespace|enum) (?:\{ )?(\w+)/.exec(text)?.[1];
    if (name === undefined) return true;
    const isNew = !seen.has(name);
    seen.add(name);
    return isNew;
  });
});

describe('transform, for namespaces', () => {
  it.each([
    ['table[a]', "'one'"],
    ['table?.[a]', "'one'"],
    ['({ [a]: 2 })[1]', '2'],
    ['new (class { [a] = 2; })()[1]', '2'],
    ['({ a }).a', '1'],
    ['({ b: a }).b', '1'],
    ['(({ a } = { a: 3 }), N.a)', '3'],
    ['(({ a = 4 } = {}), N.a)', '4'],
    ['(({ b = a }) => b)({})', '1'],
    ['(() => { enum E { A = 1, B = table[A].length } return E.B; })()', '3'],
  ])('finds the exported variable or the enum member in %s', (expression, expected) => {
    const members = "export let a = 1; const table = ['zero', 'one'];";
    expect(evaluate(compile(`namespace N { ${members} export const found = ${expression}; }`), 'N.found')).toBe(expected);
  });

  it('property: creates the same objects as esbuild, also for several blocks', async () => {
    await fc.assert(
      fc.property(block, block, fc.constantFrom('N', 'N.x', 'N.x.y'), (first, second, path) => {
        const probe = 'const log: any[] = []; const probe = (f: any) => { try { return f(); } catch (e: any) { return e.name; } };';
        expectSame(
          `${probe} namespace ${path} { log.push(0); ${first.join('\n')} } namespace ${path} { log.push(1); ${second.join('\n')} }`,
          '[N, log]',
        );
      }),
      { numRuns: byEffort(40, 100) },
    );
  });
});

it.each(['class C { static { PARTS } }', 'switch (1) { case 1: PARTS }'])('merges the parts of an enum in %s', (place) => {
  const parts = 'enum E { A = 1 } enum E { B = E.A + 1 } found = E.B;';
  expect(evaluate(compile(`let found; ${place.replace('PARTS', parts)}`), 'found')).toBe('2');
});
