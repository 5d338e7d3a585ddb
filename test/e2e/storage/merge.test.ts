// `merge` on programs that were recorded separately.

import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer } from 'node:net';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { writePrivateFile } from '../../../src/host/files/atomicFile.ts';
import { packRun } from '../../../src/host/traces/packRun.ts';
import { readRecordedRun } from '../../../src/host/traces/readRecordedRun.ts';
import { record } from '../support/record.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { exportLinesOf, makeFolder, runTraced } from '../support/runs.ts';

const node = process.execPath;

/** As if another machine had recorded the trace, with a wall clock that is an hour ahead. */
function moveToOtherMachine(trace: string): string {
  const { manifest, threads } = readRecordedRun(trace);
  const startedAt = new Date(Date.parse(manifest.startedAt) + 3_600_000).toISOString();
  const moved = { ...manifest, startedAt, machine: { ...manifest.machine, hostname: 'depot' } };
  return writePrivateFile(`${trace}.moved`, packRun({ manifest: moved, threads, damage: null }));
}

it('pairs TLS connections through a relay, and explains a wait down to the line on the other machine', async () => {
  const cwd = makeFolder();
  const portFile = join(cwd, 'port');
  // A launcher takes all children of its process for a part of its run.
  const server = runTraced(['machines/stock.mjs', portFile], { node });
  await expect.poll(() => existsSync(portFile) && readFileSync(portFile, 'utf8')).toBeTruthy();
  const relay = createServer((socket) => {
    const onward = connect(Number(readFileSync(portFile, 'utf8')), '127.0.0.1');
    for (const side of [socket, onward]) side.on('error', () => {});
    socket.pipe(onward).pipe(socket);
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void relay.close());
  await once(relay, 'listening');
  const client = await record(['machines/shop.mjs', String((relay.address() as AddressInfo).port)], { node });
  const inputs = [client.trace, moveToOtherMachine((await server).trace)];

  const merged = await runCliHere(cwd, 'merge', ...inputs, '-o', 'all.ctrace');
  expect(merged).toMatchObject({
    code: 0,
    stderr: expect.stringMatching(/^Merged 2 runs of 2 machines .*\n.*the reference\n +depot .* clock: ±/),
  });
  const [header, ...messages] = exportLinesOf(join(cwd, 'all.ctrace'), 'trace', 'message');
  expect(header).toMatchObject({ gaps: [], machines: [{}, { name: 'depot' }], runs: [{ ended: { code: 0 } }, { ended: { code: 0 } }] });
  expect(header.durationNs).toBeLessThan(600e9);
  const matched = messages.filter(({ send, receive }) => send !== null && receive !== null).map(({ name }) => name);
  expect(matched).toEqual(expect.arrayContaining(['GET /one', '200 for GET /one', 'GET /two', '200 for GET /two']));

  const { criticalPath } = JSON.parse((await runCliHere(cwd, 'check', '--json', 'all.ctrace')).stdout);
  const place = { file: expect.stringMatching(/stock\.mjs$/), line: 9 };
  expect(criticalPath).toContainEqual(
    expect.objectContaining({ name: 'countStock', what: 'waited', place: expect.objectContaining(place) }),
  );

  const twice = await runCliHere(cwd, 'merge', 'all.ctrace', client.trace, '-o', 'twice.ctrace');
  expect([twice.code, existsSync(join(cwd, 'twice.ctrace'))]).toEqual([2, false]);
  expect(twice.stderr).toContain('expected another run, found the same one as in all.ctrace');
});

it('names the machine of a finding, keeps its inputs, and says that an export is empty', async () => {
  const cwd = makeFolder();
  writeFileSync(join(cwd, 'crash.mjs'), 'throw new Error("no");');
  writeFileSync(join(cwd, 'fine.mjs'), 'await null;');
  const [crash, fine] = await Promise.all(['crash.mjs', 'fine.mjs'].map((file) => record([join(cwd, file)], { node })));
  const command = (...args: string[]) => runCliHere(cwd, ...args);
  await command('merge', fine.trace, moveToOtherMachine(crash.trace), '-o', 'all.ctrace');
  const before = readFileSync(join(cwd, 'all.ctrace'));
  const [check, info, exported, merged, empty] = [
    await command('check', 'all.ctrace'),
    await command('info', 'all.ctrace'),
    await command('export', 'all.ctrace', '--format', 'chrome', '-o', './all.ctrace'),
    await command('merge', 'all.ctrace', crash.trace, '-o', join(cwd, 'all.ctrace')),
    await command('export', fine.trace, '--format', 'shiviz', '-o', 'empty.log'),
  ];
  expect(check.stdout).toMatch(/crash\.mjs:1\S* on depot /);
  expect(info.stdout).toMatch(/2 runs within .*: exit code 1 \(.*crash\.mjs on depot\)/);
  for (const refused of [exported, merged]) expect(refused).toMatchObject({ code: 2, stderr: expect.stringContaining('found the input') });
  expect(readFileSync(join(cwd, 'all.ctrace'))).toEqual(before);
  expect(empty).toMatchObject({ code: 0, stderr: expect.stringContaining('the export is empty') });
});
