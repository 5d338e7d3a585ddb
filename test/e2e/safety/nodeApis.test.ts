// Each built-in module and global of Node.js is classified, and a search covers or refuses those that act outside its copy.

import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { listClassified } from '../../../src/model/schedule/nodeApis.ts';
import { canRunWithoutNetwork, withoutNetwork } from '../../support/withoutNetwork.ts';
import { makeFolder } from '../../unit/cli/commandLine.ts';
import { commandLine } from '../support/runs.ts';

const node = process.execPath;

/** With each experimental option that takes no value, because some modules and globals exist only then. */
function listApis() {
  const help = execFileSync(node, ['--help'], { encoding: 'utf8' });
  const options = [...help.matchAll(/^ {2}(--experimental-[\w-]+)(?=\s)/gm)].map(([, option]) => option);
  const allowed = options.filter((option) => process.allowedNodeEnvironmentFlags.has(option) && !option.includes('inspect'));
  const cwd = makeFolder({
    'list.cjs': `const modules = require('node:module').builtinModules.map((name) => name.replace('node:', ''));
      console.log(JSON.stringify({ modules, globals: Object.getOwnPropertyNames(globalThis) }));`,
  });
  return JSON.parse(execFileSync(node, ['--no-warnings', ...allowed, 'list.cjs'], { cwd, encoding: 'utf8' }));
}

it('each built-in module and global of this Node.js is classified once as understood, harmless or unknown', () => {
  const apis = listApis();
  expect(apis.globals).toContain('EventSource');
  for (const kind of ['modules', 'globals'] as const) {
    const classified = listClassified(kind);
    expect(apis[kind].filter((name) => !classified.includes(name))).toEqual([]);
    expect(new Set(classified).size).toBe(classified.length);
  }
});

describe.skipIf(!canRunWithoutNetwork())('in a namespace without a network', () => {
  /** The program finds a real folder with the file `data` in the variable REAL. */
  function explore(source, options, nodeOptions = (_real) => []) {
    const real = realpathSync(makeFolder({ data: '' }));
    const cwd = makeFolder({ 'app.mjs': source });
    const command = [commandLine, 'explore', '--no-timeline', ...options, '--', node, '--no-warnings', ...nodeOptions(real), 'app.mjs'];
    return {
      real,
      ...spawnSync(...withoutNetwork(node, ...command), { cwd, env: { ...process.env, REAL: real }, encoding: 'utf8', timeout: 100_000 }),
    };
  }

  const callsC = `const { dlopen } = process.getBuiltinModule('node:ffi');
    const signatures = { truncate: { arguments: ['string', 'int64'], return: 'int32' }, time: { arguments: ['pointer'], return: 'int64' } };
    const libc = dlopen('libc.so.6', signatures).functions;
    libc.truncate(process.env.REAL + '/data', 3n);`;

  it('does not let a program use node:ffi without consent', () => {
    const { status, stderr, real } = explore(callsC, ['--runs=2']);
    expect([status, readFileSync(join(real, 'data'), 'utf8')]).toEqual([2, '']);
    expect(stderr).toContain('add --allow node:ffi');
  });

  it('waits in real time if node:ffi is allowed, because C reads the real clock', () => {
    const source = `${callsC} const start = libc.time(0n); setTimeout(() => process.exit(libc.time(0n) > start ? 0 : 1), 2000);`;
    expect(explore(source, ['--runs=1', '--allow=node:ffi'])).toMatchObject({
      status: 0,
      stdout: expect.stringContaining('No failure'),
    });
  });

  it('does not claim all orders for a program that imports an unknown module', () => {
    const { stdout } = explore("import 'node:trace_events';", ['--all', '--allow=node:trace_events']);
    expect(stdout).toMatch(/^Not all orders were tried.*can’t observe: node:trace_events/s);
  });

  it('asks before it starts a Web Worker', () => {
    const { status, stderr } = explore("new Worker('data:text/javascript,close()');", ['--runs=2'], () => ['--experimental-web-worker']);
    expect([status, stderr]).toEqual([2, expect.stringContaining('add --allow Worker')]);
  });

  it('asks before it changes the file of localStorage again', () => {
    const { status, stderr, real } = explore('localStorage.visits = 1;', ['--runs=2'], (folder) => [`--localstorage-file=${folder}/data`]);
    expect([status, stderr]).toEqual([2, expect.stringContaining(`add --allow ${real}/data`)]);
  });

  const inMemory = "const db = new (await import('node:sqlite')).DatabaseSync(':memory:'); const file = process.env.REAL + '/data';";

  it.each([
    `db.exec(\`SELECT ';'; /* first */ attach database '\${file}' AS a; CREATE TABLE IF NOT EXISTS a.t (x); DETACH a\`);`,
    "db.prepare('ATTACH ? AS a').run(file);",
    "db.prepare(`ATTACH 'file:' || :file || '?mode=rwc' AS a`).run({ file });",
    'db.createTagStore().run`ATTACH ${file} AS a`;',
    "db.prepare('VACUUM INTO ?').run(file);",
  ])('asks before SQLite changes a real file again with %s', (source) => {
    const { status, stderr, real } = explore(`${inMemory} ${source}`, ['--runs=2']);
    expect([status, stderr]).toEqual([2, expect.stringContaining(`add --allow ${real}/data`)]);
  });

  it('does not let SQLite open a file whose name it computes', () => {
    const { status, stderr, real } = explore(`${inMemory} db.prepare('VACUUM INTO trim(?)').run(file);`, ['--runs=2']);
    expect([status, readFileSync(join(real, 'data'), 'utf8')]).toEqual([2, '']);
    expect(stderr).toContain('add --allow sqlite-computed-path');
  });

  it('needs no consent to attach a database in memory, one in the copy, or one that is only read', () => {
    const source = `${inMemory} for (const [at, name] of [':memory:', 'own.db', 'file:' + file + '?mode=ro'].entries()) db.prepare('ATTACH ? AS a' + at).run(name);`;
    expect(explore(source, ['--runs=2'])).toMatchObject({ status: 0 });
  });

  it('names the files that mkstemp leaves behind', () => {
    const { stdout, real } = explore("(await import('node:fs')).mkstempSync(process.env.REAL + '/part');", ['--runs=2']);
    expect(stdout).toContain(`real and shared by all runs: ${real}/partXXXXXX`);
  });

  it('accepts connections on a BoundSocket', () => {
    const source = `import { BoundSocket, connect, createServer } from 'node:net';
      import { text } from 'node:stream/consumers';
      const server = createServer((socket) => socket.end('pong')).listen(new BoundSocket({ host: '127.0.0.1' }));
      await new Promise((resolve) => server.once('listening', resolve));
      if ((await text(connect(server.address().port, '127.0.0.1'))) !== 'pong') process.exitCode = 1;
      server.close();`;
    expect(explore(source, ['--runs=3'])).toMatchObject({ status: 0, stdout: expect.stringContaining('No failure in 3 schedules') });
  });
});
