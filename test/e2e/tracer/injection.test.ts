// Injection of the tracer into workers and child processes.

import { describe, expect, it } from 'vitest';
import { nodes } from '../../support/nodes.ts';
import { byEffort } from '../../support/thorough.ts';
import { without } from '../support/variants.ts';
import { runsUnder, testsInTurn } from './tracedProgram.ts';

// Ways to start another Node. Each runs the file `leaf`, which must be traced and must see its environment without changes of the tracer.
const leaf = `
const { threadId } = require('node:worker_threads');
require('node:fs').appendFileSync(__dirname + '/seen.txt', JSON.stringify({
  options: process.env.NODE_OPTIONS, launch: process.env.TRACE_CONCURRENCY_LAUNCH, execArgv: process.execArgv, traced: '__tc$' in globalThis,
}) + '\\n');
setTimeout(() => {}, 5);
`;
const head = `
const { Worker, SHARE_ENV } = require('node:worker_threads'); const cp = require('node:child_process'); const fs = require('node:fs');
const node = process.execPath; const f = __dirname + '/leaf.cjs'; const code = ${JSON.stringify(leaf)}; fs.writeFileSync(f, code);
const bare = { PATH: process.env.PATH };
process.once('beforeExit', () => console.log(fs.existsSync(__dirname + '/seen.txt') ? fs.readFileSync(__dirname + '/seen.txt', 'utf8') : ''));
`;
const scenarios: Readonly<Record<string, string>> = {
  'a worker from a file URL': "new Worker(require('node:url').pathToFileURL(f))",
  'an eval worker': "new Worker(code.replaceAll('__dirname', JSON.stringify(__dirname)), { eval: true })",
  'a worker from a data URL':
    "new Worker(new URL('data:text/javascript,' + encodeURIComponent('import { createRequire } from \"node:module\"; const require = createRequire(' + JSON.stringify(f) + ');' + code.replaceAll('__dirname', JSON.stringify(__dirname)))))",
  'a worker with empty execArgv': 'new Worker(f, { execArgv: [] })',
  'a worker with an empty environment': 'new Worker(f, { env: {} })',
  'a worker with empty execArgv and environment': 'new Worker(f, { execArgv: [], env: {} })',
  'a worker that shares the environment': 'new Worker(f, { env: SHARE_ENV })',
  'a worker that shares the environment and has execArgv': "new Worker(f, { env: SHARE_ENV, execArgv: ['--no-warnings'] })",
  'a worker whose options are inherited': 'new Worker(f, Object.create({ env: {}, execArgv: [] }))',
  'a worker, also of a subclass': 'new (class Mine extends Worker {})(f)',
  'a fork with empty execArgv': 'cp.fork(f, { execArgv: [] })',
  'a fork with an empty environment': 'cp.fork(f, { env: {} })',
  'a fork with empty execArgv and environment': 'cp.fork(f, { env: {}, execArgv: [] })',
  'a spawn': 'cp.spawn(node, [f])',
  'a spawn with an empty environment': 'cp.spawn(node, [f], { env: {} })',
  'a spawn through a ChildProcess': "new cp.ChildProcess().spawn({ file: node, args: [node, f], stdio: 'ignore' })",
  exec: "cp.exec('\"' + node + '\" ' + f)",
  'exec with a bare environment': "cp.exec('\"' + node + '\" ' + f, { env: bare })",
  execFile: 'cp.execFile(node, [f])',
  'a shell that adds to NODE_OPTIONS': 'cp.exec(\'NODE_OPTIONS="$NODE_OPTIONS --no-warnings" "\' + node + \'" \' + f)',
  spawnSync: 'cp.spawnSync(node, [f])',
  'spawnSync with an empty environment': 'cp.spawnSync(node, [f], { env: {} })',
  'execSync with a bare environment': "cp.execSync('\"' + node + '\" ' + f, { env: bare })",
  'a cluster':
    "const c = require('node:cluster'); c.setupPrimary({ exec: f }); const w = c.fork(); const seen = setInterval(() => { if (fs.existsSync(__dirname + '/seen.txt') && fs.readFileSync(__dirname + '/seen.txt', 'utf8').endsWith('\\n')) { clearInterval(seen); w.kill(); } }, 20)",
  'a worker of a worker': "new Worker('new (require(\"node:worker_threads\").Worker)(' + JSON.stringify(f) + ')', { eval: true })",
  'a child of a worker': "new Worker('require(\"node:child_process\").fork(' + JSON.stringify(f) + ')', { eval: true })",
};

/** Further examples of what the other cases check. */
const soakOnly = byEffort(
  [
    'a worker from a file URL',
    'a worker with empty execArgv',
    'a worker with an empty environment',
    'a worker that shares the environment',
    'a fork with empty execArgv',
    'a fork with an empty environment',
    'a spawn',
    'exec',
    'execFile',
    'spawnSync',
    'execSync with a bare environment',
  ],
  [],
);

describe.each(nodes)('the tracer, under Node $version', ({ path }) => {
  const { runTraced } = runsUnder(path);
  const withoutOptions = { env: { NODE_OPTIONS: undefined } };
  const itInTurn = testsInTurn(path, withoutOptions);

  describe('with workers and child processes', () => {
    for (const [name, code] of without(Object.entries(scenarios), soakOnly)) {
      if (process.platform === 'win32' && name.startsWith('a shell')) continue;
      itInTurn(`traces ${name} without changing its environment`, `${head}\n${code};`, (run) => {
        expect(run.stderr).toBe('');
        const seen = run.stdout
          .trim()
          .split('\n')
          .map((line) => JSON.parse(line) as Record<string, unknown>);
        const shellOptions = name.startsWith('a shell') ? { options: '--no-warnings' } : {};
        const execArgv = name.endsWith('has execArgv') ? ['--no-warnings'] : [];
        expect(seen).toEqual([{ ...shellOptions, execArgv, traced: true }]);
        const nested = / of a worker/.test(name) ? 1 : 0;
        expect(run.segments).toHaveLength(2 + nested);
      });
    }

    it('traces the program that execve starts, with the NODE_OPTIONS that are passed to it', async () => {
      const run = await runTraced(
        "process.execve(process.execPath, ['node', '-p', 'process.env.NODE_OPTIONS'], { NODE_OPTIONS: '--no-warnings' })",
      );
      expect([run.stdout, run.segments.length]).toEqual(['--no-warnings\n', 2]);
    });

    itInTurn(
      'keeps the NODE_OPTIONS that are passed to a child',
      `${head}\ncp.spawn(node, [f], { env: { NODE_OPTIONS: '--no-warnings' } });`,
      (run) => {
        expect(JSON.parse(run.stdout.trim())).toEqual({ options: '--no-warnings', execArgv: [], traced: true });
      },
    );

    it('starts workers and children untraced if the tracer was deleted, or can no longer be read', async () => {
      const run = await runTraced(
        `
      const { Worker } = require('node:worker_threads'); const cp = require('node:child_process');
      require('node:fs').rmSync(process._preload_modules[0]);
      new Worker('console.log("worker", process.execArgv)', { eval: true, name: 'late' }).on('exit', () => {
        cp.spawn(process.execPath, ['-p', '"child"'], { stdio: 'inherit' }).on('exit', () => {
          console.log(cp.spawnSync(process.execPath, ['-p', '"sync child"'], { encoding: 'utf8' }).stdout.trim());
        });
      });`,
        { copiesTracer: true },
      );
      expect([run.stderr, run.stdout]).toEqual(['', 'worker []\nchild\nsync child\n']);
      const notes = run.segments[0].lines.map(({ fields }) => fields[1]).filter((text) => String(text).includes('not traced'));
      expect(notes).toEqual(["Worker late was not traced because the tracer's files can't be read any more."]);
    });

    it('records the start and the end of workers and children', async () => {
      const run = await runTraced(`
      const { Worker } = require('node:worker_threads'); const cp = require('node:child_process');
      new Worker('process.exit(3)', { eval: true, name: 'three' }).on('exit', () => {
        cp.spawn('sh', ['-c', 'exit 4']).on('exit', () => { cp.spawnSync('sh', ['-c', 'kill -9 $$']); });
      });`);
      const lines = run.segments[0].lines.filter((line) => /^(spawn|thread|process)(Thread|Process|Exited)/.test(line.name));
      expect(lines.map((line) => [line.name, ...line.fields.slice(1)])).toEqual([
        ['spawnThread', 'three'],
        ['threadExited', 3],
        ['spawnProcess', 'sh -c exit ***'],
        ['processExited', 4, ''],
        ['spawnProcess', 'sh -c kill *** ***'],
        ['processExited', 0, 'SIGKILL'],
      ]);
    });
  });
});
