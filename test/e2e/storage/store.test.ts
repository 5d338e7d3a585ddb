// `--store` and `pull`, with a folder as the store.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, globSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { runCliHere } from '../support/runCliHere.ts';
import { commandLine, exportLinesOf, makeFolder, programs, root } from '../support/runs.ts';

const node = process.execPath;
const service = join(programs, 'machines/service.mjs');
const traceId = '4bf92f3577b34da6a3ce929d0e0e4736';

async function start(cwd: string, args: readonly string[], options = ''): Promise<{ url: string; ended: Promise<unknown> }> {
  const child = spawn(node, args, {
    cwd,
    env: { ...process.env, TRACE_CONCURRENCY_OPTIONS: options },
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  onTestFinished(() => void child.kill());
  const ended = once(child, 'exit');
  return { url: `http://127.0.0.1:${Number(await once(child.stdout, 'data'))}`, ended };
}

it('a slow request makes both services upload, and its trace id leads to the line in the second', async () => {
  const cwd = makeFolder();
  const stock = await start(cwd, [commandLine, 'run', '--store', 'store', '--keep', '10m', service, '127.0.0.1:0']);
  const register = ['--require', join(root, 'dist/register.cjs')];
  const shop = await start(cwd, [...register, service, '127.0.0.1:0', stock.url], '--store store --save-on slow-request=300ms --keep 10m');
  await fetch(`${shop.url}/slow`, { headers: { traceparent: `00-${traceId}-00f067aa0ba902b7-01`, 'sent-at': String(Date.now()) } });
  const indexes = (): readonly string[] => globSync('store/v1/index/**/*.parquet', { cwd });
  await expect.poll(() => indexes().length).toBeGreaterThan(0);
  // The second service looks for requests of peers at the latest when it ends.
  await fetch(`${shop.url}/end`);
  await stock.ended;
  expect(indexes()).toHaveLength(2);

  const pulled = await runCliHere(cwd, 'pull', 'store', '--trace-id', traceId, '-o', 'slow.ctrace');
  expect(pulled).toMatchObject({ code: 0, stderr: 'Merged 2 runs of 1 machine into slow.ctrace\n' });
  const messages = exportLinesOf(join(cwd, 'slow.ctrace'), 'message');
  expect(messages).toContainEqual(expect.objectContaining({ name: 'GET /slow', send: expect.any(String), receive: expect.any(String) }));
  const report = await runCliHere(cwd, 'check', 'slow.ctrace');
  expect(report.stdout).toMatch(/GET \/slow took .*countStock waited .* at service\.mjs:9/);

  writeFileSync(join(cwd, globSync('store/v1/**/*.zst', { cwd })[0]), 'damaged');
  await runCliHere(cwd, 'pull', 'store', '--trace-id', traceId, '-o', 'half.ctrace');
  expect(exportLinesOf(join(cwd, 'half.ctrace'), 'trace')[0].gaps).toContainEqual(expect.stringMatching(/In the store: .*zst is left out/));

  const other = await runCliHere(cwd, 'pull', 'store', '--trace-id', 'a'.repeat(32), '-o', 'none.ctrace');
  expect([other.code, existsSync(join(cwd, 'none.ctrace'))]).toEqual([1, false]);
});

it('a store that cannot be written changes nothing for the program, and the loss is shown', async () => {
  const cwd = makeFolder();
  writeFileSync(join(cwd, 'store'), 'a file');
  writeFileSync(join(cwd, 'app.mjs'), 'console.log("done"); process.exitCode = 3;');
  const ending = await runCliHere(cwd, 'run', '--quiet', '--store', 'store', '--out', 'run.ctrace', 'app.mjs');
  expect(ending).toMatchObject({
    code: 3,
    stdout: 'done\n',
    stderr: expect.stringMatching(`store: an upload is lost \\(1 so far\\): .*${process.platform === 'win32' ? 'ENOENT' : 'ENOTDIR'}`),
  });
  expect(existsSync(join(cwd, 'run.ctrace'))).toBe(true);
});
