// Generates programs that know which line, in which call, has last written each value that they read, and compares that with the trace.
//
// Calls write only 0 and 1, so a wrong writer has the right value half of the time. Some write in hot code, and some through a package.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { placeAt } from '../../src/analysis/values/places.ts';
import { valueLogOf } from '../../src/analysis/values/valueLog.ts';
import { writersOf } from '../../src/analysis/values/writers.ts';
import { loadTrace } from '../../src/host/traces/loadTrace.ts';
import { record } from '../e2e/support/record.ts';
import { makeFolder } from '../e2e/support/runs.ts';

const oracle = `
const writers = new WeakMap(), truth = [];
let fresh = 100;
const of = (owner) => writers.get(owner) ?? writers.set(owner, new Map()).get(owner);
exports.wrote = (owner, key, line, call) => void of(owner).set(String(key), line + ' ' + call);
exports.moved = (owner) => of(owner).clear();
exports.foreign = (owner, key) => { owner[key] = fresh *= 3; of(owner).delete(String(key)); fresh = fresh % 1000003 + 1000; };
exports.see = (value, owner, key) => truth.push(of(owner).get(String(key)) ?? 'other') - 1;
process.on('exit', () => require('fs').writeFileSync('truth.json', JSON.stringify(truth)));
`;

/** An expression, and the owner and key under which the oracle knows it. */
const fields = [
  ['a.x', 'a, "x"'],
  ['b.x', 'b, "x"'],
  ['mine.x', 'mine, "x"'],
  ['a[key]', 'a, key'],
  ['root.inner.y', 'a, "y"'],
  ['root.viaGetter.x', 'b, "x"'],
  ['pass(mine)[key + ""]', 'mine, key'],
  ['list[0]', 'list, 0'],
  ['list[call % 2]', 'list, call % 2'],
  ['list["1"]', 'list, 1'],
];
const variable = fc.constantFrom(['shared', 'root, "shared"'], ['local', 'scope, "local"']);
const field = fc.constantFrom(...fields);
const place = fc.oneof(variable, field, field);
const bit = fc.constantFrom('0', '1');
const map = fc.constantFrom('map', 'map', 'root.map', 'pass(map)');
const mapKey = fc.constantFrom('key', '"x"', 'long + key');

const write = fc.oneof(
  {
    weight: 5,
    arbitrary: fc.tuple(place, bit, fc.nat(9)).map(([[target, known], value, form]) => {
      const note = `wrote(${known}, LINE, call);`;
      return [
        `${target} = ${value}; ${note}`,
        `${target} = pass(${value}); ${note}`,
        `${target} &= ${value}; ${note}`,
        `${target}++; ${target}--; ${note}`,
        `[${target}] = [${value}]; ${note}`,
        `if (!${target}) ${note} ${target} ||= ${value};`,
        `(${target} = ${value}).toFixed(); ${note}`,
        `(${target} &= ${value}).toFixed(); ${note}`,
        `for (${target} of [${value}]); ${note}`,
        `((unused = ${target} = ${value}) => {})(); ${note}`,
      ][form];
    }),
  },
  fc.tuple(map, mapKey, bit).map(([owner, key, value]) => `${owner}.set(${key}, ${value}); wrote(map, ${key}, LINE, call);`),
  fc.constantFrom(
    'list.reverse(); moved(list);',
    'pass(list).reverse(); moved(list);',
    'list.shift(); moved(list); list.push(1); wrote(list, 1, LINE, call);',
    'map.delete(key); wrote(map, key, LINE, call);',
    'weak.set(mine, 1); wrote(weak, mine === a, LINE, call);',
    'map.clear(); moved(map);',
    'Object.assign(mine, { x: 1, y: 0 }); moved(mine);',
    '{ let local = 1, shared = 0; local = shared; shared = 1; }',
  ),
  field.map(([, known]) => `foreign(${known});`),
);

const statement = fc.oneof(
  { weight: 10, arbitrary: write },
  { weight: 12, arbitrary: place.map(([target, known]) => `see(${target}, ${known});`) },
  { weight: 2, arbitrary: mapKey.map((key) => `see(map.get(${key}), map, ${key});`) },
  fc.constant('see(weak.get(a), weak, true);'),
  { weight: 4, arbitrary: fc.constantFrom('await null;', 'await new Promise(setImmediate);') },
  fc.tuple(place, bit).map(([[target, known], value]) => `${target} = await ${value}; wrote(${known}, LINE, call);`),
  write.map((text) => `setImmediate((call) => { ${text} }, call);`),
  fc
    .tuple(write, fc.boolean())
    .map(([text, isLoop]) =>
      isLoop ? `for (let i = 0; i < 1010; i++) if (i === 1009) { ${text} }` : `many.forEach((_, i) => { if (i === 1009) { ${text} } });`,
    ),
);

const body = fc.array(statement, { minLength: 12, maxLength: 24 });

function scenarioOf(bodies) {
  const start = 'const scope = {}, key = call % 2 ? "x" : "y", mine = call % 3 ? a : b; let local = 0; wrote(scope, "local", LINE, call);';
  return [
    'await (async () => {',
    'const [a, b, list] = JSON.parse(\'[{"x":0,"y":0},{"x":0,"y":0},[0,1]]\'), map = new Map(), weak = new WeakMap(), root = { inner: a, map, get viaGetter() { return b; } };',
    'let shared = 0; wrote(root, "shared", LINE, "");',
    'await Promise.all([',
    ...bodies.flatMap((lines) => ['async (call) => {', start, ...lines, '},']),
    '].flatMap((run, at) => [run(2 * at), run(2 * at + 1)]));',
    'await new Promise(setImmediate); })();',
  ];
}

/** Returns the number of reads by the kind of their writer, and the named writers that are wrong. */
export async function checkWriters(seed, scenarios) {
  const cwd = makeFolder();
  const lines = [
    'import { foreign, moved, see, wrote } from "oracle"; const pass = (x) => x, many = Array(1010).fill(0), long = "k".repeat(300);',
    ...(await fc.sample(fc.array(body, { minLength: 2, maxLength: 3 }), { seed, numRuns: scenarios })).flatMap(scenarioOf),
  ].map((line, at) => line.replaceAll('LINE', String(at + 1)));
  mkdirSync(join(cwd, 'node_modules/oracle'), { recursive: true });
  writeFileSync(join(cwd, 'node_modules/oracle/index.js'), oracle);
  writeFileSync(join(cwd, 'main.mjs'), lines.join('\n'));
  const { trace, code, stderr } = await record(['--variables', 'main.mjs'], { cwd, node: process.execPath });
  if (code !== 0) throw new Error(stderr);
  const [log, truth] = [valueLogOf(loadTrace(trace).trace), JSON.parse(readFileSync(join(cwd, 'truth.json'), 'utf8'))];
  const [counts, wrong] = [{ reads: truth.length, recorded: 0, none: 0, outside: 0, moved: 0, unknown: 0 }, []];
  for (let row = 0; row < log.rows.count; row++) {
    if (log.spotOf(row).name !== 'see(…)') continue;
    const [read] = log.outermost(log.operandsOf(row));
    const writer = writersOf(log).writerOf(placeAt(log, read), read);
    counts[writer.kind]++;
    if (writer.kind !== 'recorded') continue;
    const { line } = log.spotOf(writer.change.row);
    const call = log.parametersOf(log.rows.frame[writer.change.row]).map((each) => log.previewOf(each));
    const expected = truth[Number(log.previewOf(row))];
    if (expected !== `${line} ${call}`)
      wrong.push(`${lines[log.spotOf(row).line - 1]} names ${line} ${call}, not ${expected}: ${lines[Number.parseInt(expected, 10) - 1]}`);
  }
  return { counts, wrong };
}
