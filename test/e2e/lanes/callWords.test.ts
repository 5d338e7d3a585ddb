// What a plain run records for the steps: the words and lines of calls, and the time in which Node.js removes types.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { awaitedText } from '../../../src/analysis/blocks/awaitedCalls.ts';
import { nearestUserCode } from '../../../src/analysis/blocks/nearestUserCode.ts';
import { observationsOf } from '../../../src/analysis/observations.ts';
import { splitByWork } from '../../../src/analysis/time/threadWork.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { wholeScope } from '../../../src/viewmodel/statistics/scope.ts';
import { swimLaneRows } from '../../../src/viewmodel/swimLanes/swimLaneRows.ts';
import { nodes } from '../../support/nodes.ts';
import { lazily } from '../support/inTurn.ts';
import { record, recordSource } from '../support/record.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { makeFolder } from '../support/runs.ts';

const source = `const fs = require('node:fs');
class Gate { async wait() {} open() {} }
const [front, back] = [new Gate(), new Gate()];
async function pay(name: string, amount: number) {}
async function logIn(name: string, password: string) {}
async function count(value: number) {}
async function main() {
  /(match)/.test('match');
  await pay('annie', 70); await pay('bo', 60);
  await front.wait(); await back.wait(); await front.wait();
  await logIn('bo', 'swordfish');
  await count(1); await count(2); await count(3); await count(4); await count(5);
  const last = RegExp.$1;
  console.log(last, Object.keys(Object.getOwnPropertyDescriptor(module, 'exports')).join());
  fs.readFile(__filename, () => {
    process.stdout.write('read\\n');
    setTimeout(() => front.open(), 3);
  });
}
main();`;

describe.each(nodes)('on Node.js $version', ({ path: node, version }) => {
  const run = lazily(() => recordSource('main.cts', source, ['--level', 'full'], { node }));
  const traceOf = lazily(async () => loadTrace((await run()).trace).trace);

  it('lanes have the words of their calls, unless these are secret or too many', async () => {
    const trace = await traceOf();
    const { rows } = swimLaneRows(new TraceIndex(trace), wholeScope(trace));
    const labels = rows.flatMap((row) => (row.kind === 'item' ? [row.label] : []));
    expect(labels.slice(labels.indexOf('main') + 1)).toEqual([
      "pay('annie', 70)",
      "pay('bo', 60)",
      'front.wait',
      'back.wait',
      'logIn',
      'count',
      'fs.readFile',
      'setTimeout(front.open)',
    ]);
    expect(readFileSync((await run()).trace, 'latin1').match(/annie|swordfish/g)).toEqual(['annie']);
  });

  it('waits have those words too, and tasks keep their names', async () => {
    const trace = await traceOf();
    const captions = Array.from({ length: 3 }, (_, wait) => awaitedText(trace, wait));
    expect(captions).toEqual(["pay('annie', 70)", "pay('bo', 60)", 'front.wait()']);
    expect(trace.strings[trace.tasks.name[trace.waits.awaited[2]]]).toBe('Gate.wait');
  });

  it('a timer has its delay', async () => {
    expect(observationsOf(await traceOf(), 'timerDelay')).toMatchObject([{ ms: 3 }]);
  });

  it('a step has the line that prints', async () => {
    const { cwd, trace } = await run();
    const { steps } = JSON.parse((await runCliHere(cwd, 'steps', '--json', trace)).stdout);
    expect(steps.filter(({ output }) => output.length > 0).map((step) => step.source.line)).toEqual([14, 16]);
  });

  it('the file is being loaded until right before its first statement', async () => {
    const trace = await traceOf();
    const { endNs } = observationsOf(trace, 'loading').find(({ name }) => name.endsWith('main.cts'));
    expect(endNs).toBeLessThanOrEqual(observationsOf(trace, 'called')[0].timeNs);
  });

  it('a module is being loaded until its types are removed, and its step has a line', async () => {
    const text = "import net from 'node:net';\nnet.createServer().listen(0, '127.0.0.1').unref();";
    const { cwd, trace } = await recordSource('main.mts', text, ['--level', 'full'], { node });
    const loaded = loadTrace(trace).trace;
    const [{ startNs, readNs }] = observationsOf(loaded, 'lastImportTyped');
    const kinds = new Set(splitByWork(loaded, 0, startNs, readNs).map(({ kind }) => kind));
    // The loader of Node.js 22 is asynchronous, so its stack does not tell a static import from one of the running program.
    expect(kinds).toEqual(new Set(version === '22' ? [] : ['loading', 'tracer']));
    expect(JSON.parse((await runCliHere(cwd, 'steps', '--json', trace)).stdout).steps[0].source.line).toBe(2);
  });

  it('a call has the line of its own module, also after the top-level await of an import', async () => {
    const cwd = makeFolder();
    writeFileSync(join(cwd, 'setup.mjs'), 'await new Promise((wake) => setImmediate(wake));');
    writeFileSync(join(cwd, 'main.mjs'), "import './setup.mjs';\nasync function pay() {}\nawait pay();");
    const { trace } = loadTrace((await record(['--level', 'full', 'main.mjs'], { node, cwd })).trace);
    const { tasks, strings } = trace;
    const call = Array.from(tasks.name).findIndex((name) => strings[name] === 'pay');
    const { location } = nearestUserCode(trace, tasks.parent[call], tasks.createdNs.at(call));
    expect(location).toMatchObject({ file: expect.stringMatching(/main\.mjs$/), line: 3 });
  });

  it('the program keeps its last match and its plain module', async () => {
    expect((await run()).stdout).toBe('match value,writable,enumerable,configurable\nread\n');
  });

  it('--no-names records no words, but the line of top-level code', async () => {
    const text = "async function pay() {}\npay('annie');\nconsole.log('end');";
    const { cwd, trace } = await recordSource('main.cjs', text, ['--level', 'full', '--no-names'], { node });
    expect(readFileSync(trace, 'latin1')).not.toContain('annie');
    const { steps } = JSON.parse((await runCliHere(cwd, 'steps', '--json', trace)).stdout);
    expect(steps.map((step) => `${step.name}:${step.source.line}`)).toEqual(['top-level code:2', 'pay:1', 'top-level code:3']);
  });
});
