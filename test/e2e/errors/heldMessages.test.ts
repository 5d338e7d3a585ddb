// The message of an error reaches the trace only if its request, test or process fails.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { errorText, recordedErrorsOf } from '../../../src/analysis/errors/recordedErrors.ts';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { translateText } from '../../../src/text/translate.ts';
import { record, recordSource } from '../support/record.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { makeFolder } from '../support/runs.ts';

const textsIn = (path) => recordedErrorsOf(loadTrace(path).trace).map(({ facts }) => errorText(facts));
const handle = `const handle = (name) => { try { throw new Error('about ' + name); } catch {} };`;

it.each([['full'], ['watch']])('of concurrent requests, only the failed one has its messages at level %s', async (level) => {
  const source = `import { once } from 'node:events'; import { createServer } from 'node:http';
    ${handle}
    const statuses = [200, 400, 500];
    const together = Promise.withResolvers();
    let arrived = 0;
    const server = createServer(async (request, response) => {
      const status = Number(request.url.slice(1));
      if (++arrived === statuses.length) together.resolve();
      await together.promise;
      handle(status);
      try { throw new Error('reason ' + status); } catch { response.writeHead(status).end(); }
    });
    handle('the start');
    await once(server.listen(0, '127.0.0.1'), 'listening');
    await Promise.all(statuses.map((status) => fetch('http://127.0.0.1:' + server.address().port + '/' + status)));
    server.close();`;
  const { trace } = await recordSource('server.mjs', source, ['--level', level]);
  expect(textsIn(trace).toSorted()).toEqual([...Array(5).fill('Error'), 'Error: about 500', 'Error: reason 500']);
  expect(loadTrace(trace).trace.observations.filter(({ kind }) => kind === 'failureSent')).toHaveLength(level === 'full' ? 1 : 0);
  expect(readFileSync(trace, 'latin1').match(/(?:about|reason) (?:\d{3}|the)/g)).toEqual(['about 500', 'reason 500']);
});

it('a failed test has its messages and the values of its assertion, and a passing one has none', async () => {
  const source = `import assert from 'node:assert'; import { execFileSync } from 'node:child_process'; import { test } from 'node:test';
    ${handle}
    test('passes', () => handle('passing'));
    test('fails', () => { handle('failing'); assert.strictEqual('ad' + 'a', 'gra' + 'ce'); });
    test('runs a command', () => execFileSync('git', ['-p' + 'sword' + 'fish'], { stdio: 'ignore' }));`;
  const { trace } = loadTrace((await recordSource('some.test.mjs', source)).trace);
  expect(recordedErrorsOf(trace).map(({ facts }) => errorText(facts))).toEqual(['Error', 'Error: about failing']);
  const messages = collectFindings(trace).map(({ message }) => translateText(message));
  expect(messages).toEqual([expect.stringContaining(`'ada' !== 'grace'`), expect.stringMatching(/Command failed: git -p\*{3}$/)]);
});

it('a process that exits with an error code has the messages of the errors that it has handled', async () => {
  const { trace } = await recordSource('fails.mjs', `${handle} handle('the input'); process.exitCode = 2;`);
  expect(textsIn(trace)).toEqual(['Error: about the input']);
});

it('--variables records the message of a handled error, and exports treat it as a value', async () => {
  const { cwd, trace } = await recordSource('handles.mjs', `${handle} handle('ada');`, ['--variables']);
  expect(textsIn(trace)).toEqual(['Error: about ada']);
  const exported = async (...options) => {
    await runCliHere(cwd, 'export', trace, '--format', 'ndjson', '-o', 'out.ndjson', ...options);
    return readFileSync(join(cwd, 'out.ndjson'), 'utf8');
  };
  expect(await exported()).toMatch(/^(?!.*about ada).*"className":"Error"/s);
  expect(await exported('--variables')).toMatch(/"kind":"errorMessage".*about ada/);
});

it('an uncaught SuppressedError names both errors with their lines', async () => {
  const source = `{
    using file = { [Symbol.dispose]() { throw new RangeError('close failed'); } };
    throw new Error('query failed');
  }`;
  const [{ message, location, related }] = collectFindings(loadTrace((await recordSource('both.cjs', source)).trace).trace);
  expect(translateText(message)).toBe('Uncaught error: SuppressedError: RangeError: close failed, after Error: query failed');
  expect([location.line, related[0].location.line]).toEqual([3, 2]);
  expect(translateText(related[0].message)).toBe('A disposer then threw RangeError: close failed');
});

it('a message loses the input that it repeats from the fields of an earlier error', async () => {
  const source = `import { spawnSync } from 'node:child_process';
    const input = (name) => ['my', name].join('');
    const refuse = () => { throw Object.assign(new Error('bad JSON in table "users"'), { routine: 'parse', table: 'users', where: 'line 1: {"a":"' + input('row') + '",}', parameters: [input('value')] }); };
    const wrap = (fail, describe) => { try { try { fail(); } catch (error) { throw new Error(describe(error)); } } catch {} };
    wrap(() => new URL(input('address')), JSON.stringify);
    wrap(() => new URL('"' + input('second') + '"'), JSON.stringify);
    wrap(refuse, (error) => [error.message, error.where, error.parameters].join(' | '));
    wrap(refuse, (error) => error.where.slice(0, -3));
    wrap(() => { throw spawnSync('./absent', [input('argument')]).error; }, (error) => error.path + ' ' + error.spawnargs);
    try { structuredClone(Symbol(input('symbol'))); } catch {}
    process.exitCode = 1;`;
  const { trace } = await recordSource('wraps.mjs', source);
  expect(readFileSync(trace, 'latin1').match(/my(?:row|value|address|second|argument|symbol)/g)).toBeNull();
  expect(textsIn(trace)).toEqual(
    expect.arrayContaining([
      'Error: {"code":"ERR_INVALID_URL","input":"…"}',
      'Error: bad JSON in table "users" | line 1: {"a":"…",} | …',
      'Error: ./absent …',
      'DataCloneError: Symbol(…) could not be cloned.',
    ]),
  );
});

it('a message loses the arguments of a failed command, also if the error of that command was only passed to a callback', async () => {
  const source = `import { exec } from 'node:child_process';
    try {
      await new Promise((_, reject) => exec('exit 3 ' + ['sword', 'fish'].join(''), (error) => reject(new Error('ran ' + error.cmd))));
    } catch { process.exitCode = 1; }`;
  const { trace } = await recordSource('backup.mjs', source);
  expect(textsIn(trace)).toEqual(['Error: ran exit 3 …']);
  expect(readFileSync(trace, 'latin1')).not.toContain('swordfish');
});

/** No code has these as literals. */
const inputOf = `const inputOf = (name) => [...name].reverse().join('');`;

it('a message is whole as far as it is printed, and an uncaught error is printed only if it ends the thread', async () => {
  const source = `${inputOf}
    try { throw new Error('no plan for ' + inputOf('adA')); } catch (error) { setImmediate(console.error, error.message); }
    try { throw new Error(inputOf('gnol ').repeat(50) + inputOf('dne ')); } catch (error) { console.log(error.message); }
    process.once('unhandledRejection', () => {});
    process.once('uncaughtException', () => setTimeout(() => { throw new Error('crashed for ' + inputOf('nalA'), { cause: inputOf('terces') }); }));
    Promise.reject(new Error('rejected for ' + inputOf('ecarG')));
    setTimeout(() => { throw new Error('thrown for ' + inputOf('sunil')); }, 5);`;
  const { trace } = await recordSource('prints.cjs', source);
  expect(textsIn(trace)).toEqual(['Error: no plan for Ada', `Error: ${'long '.repeat(40)}…`]);
  const bytes = readFileSync(trace, 'utf8');
  expect(bytes).toMatch(/Error: rejected for ….*Error: thrown for ….*Error: crashed for Alan/s);
  expect(bytes).not.toMatch(/Grace|linus|secret|long end/);
});

it('with --variables, a failure has its whole message as a value, and exports have its literals', async () => {
  const source = `${inputOf} try { throw new Error('no plan for ' + inputOf('ecarG')); } catch { process.exitCode = 1; }`;
  const { cwd, trace } = await recordSource('fails.mjs', source, ['--variables']);
  expect(textsIn(trace)).toEqual(['Error: no plan for Grace']);
  await runCliHere(cwd, 'export', trace, '--format', 'ndjson', '-o', 'out.ndjson');
  expect(readFileSync(join(cwd, 'out.ndjson'), 'utf8')).toMatch(/^(?!.*Grace).*no plan for …/s);
});

it('a server that is killed later has the literals of packages in its messages, but nothing from a data file', async () => {
  const files = {
    'people.json': '["Ada Lovelace of London"]',
    'node_modules/plans/texts.js': `${'// Some code.\n'.repeat(50_000)} exports.noPlan = (name) => \`The customer \${name} has no active plan\`;`,
    'node_modules/plans/index.js': `const { noPlan } = require('./texts.js'); exports.find = (name) => { throw new Error(noPlan(name)); };`,
    'server.cjs': `const { find } = require('plans'); const [name] = require('./people.json');
      const server = require('node:http').createServer((request, response) => {
        try { find(name); } catch { response.writeHead(500).end(); }
      });
      server.listen(0, '127.0.0.1', () => fetch('http://127.0.0.1:' + server.address().port));
      const fs = require('node:fs');
      const isWritten = (file) => file.endsWith('.segment') && fs.readFileSync(file, 'latin1').includes(['active', 'plan'].join(' '));
      setInterval(() => fs.readdirSync('.', { recursive: true }).some(isWritten) && process.kill(process.pid, 'SIGKILL'), 20);`,
  };
  const cwd = makeFolder();
  mkdirSync(join(cwd, 'node_modules/plans'), { recursive: true });
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  const { trace } = await record(['server.cjs'], { node: process.execPath, cwd, out: join(cwd, 'run.ctrace') });
  expect(textsIn(trace)).toEqual(['Error: The customer … has no active plan']);
});

it('the crash of a worker, or of a child whose stderr is data, has only its literals if the parent prints nothing', async () => {
  const source = `${inputOf} const { Worker, isMainThread } = require('node:worker_threads');
    if (!isMainThread || process.argv[2]) throw new Error('no template for ' + inputOf('ecarG'));
    new Worker(__filename).on('error', () => {});
    require('node:child_process').execFile(process.execPath, [__filename, 'child'], () => {});`;
  const bytes = readFileSync((await recordSource('parent.cjs', source)).trace, 'utf8');
  expect(bytes.match(/Error: no template for (?:…|\w+)/g)).toEqual(Array(2).fill('Error: no template for …'));
  expect(bytes).not.toContain('Grace');
});

it('an error keeps a code only if it has the form of one', async () => {
  const codes = ['ENOENT', 'ERR_HTTP2_ERROR', 'card_declined', 'NoSuchKey', '22P02', 11000, 'q7Zk2LmX9vRt', '7294', 'XkQzLmPwRt'];
  const source = `for (const code of ${JSON.stringify(codes)}) try { throw Object.assign(new Error(), { code, table: code }); } catch {}`;
  const facts = recordedErrorsOf(loadTrace((await recordSource('codes.mjs', source)).trace).trace).map((error) => error.facts);
  expect(facts.map(({ errorCode, table }) => errorCode + table)).toEqual([...codes.slice(0, 6).map(String), '', '', '']);
});
