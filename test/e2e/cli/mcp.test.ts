// `trace-concurrency mcp`, called by the client of the official SDK.

import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { expect, it, onTestFinished, vi } from 'vitest';
import { explorationMarkdown } from '../../../src/cli/explore/explorationText.ts';
import { isRunning } from '../../../src/host/runFolder/writers.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { toolNames } from '../../../src/protocol/agentTools.ts';
import { byEffort, onlyThorough } from '../../support/thorough.ts';
import { commandLine, makeFolder, runCli, startCli, traces } from '../../unit/cli/commandLine.ts';
import { callHere } from './callHere.ts';

const timeout = 120_000;
vi.setConfig({ testTimeout: 2 * timeout });

const hanging = `import { renameSync, writeFileSync } from 'node:fs';
async function lock() { await new Promise(() => {}); }
async function save() { await lock(); }
setInterval(() => {}, 1000);
save();
writeFileSync('part', String(process.pid));
renameSync('part', 'pid');
console.log('started');`;

async function connect(program: string, ...options: readonly string[]) {
  const folder = makeFolder({ 'app.mjs': program });
  const client = new Client({ name: 'test', version: '1' });
  const transport = new StdioClientTransport({ command: process.execPath, args: [commandLine, 'mcp', ...options], cwd: folder });
  onTestFinished(() => client.close());
  await client.connect(transport, { timeout });
  const call = async (name: string, input: Record<string, unknown>): Promise<string> => {
    const { content, isError } = await client.callTool({ name, arguments: input }, { timeout });
    const text = content[0].type === 'text' ? content[0].text : '';
    if (isError) throw new Error(text);
    return text;
  };
  return { folder, client, transport, call };
}

const rejecting = `for await (const _ of process.stdin);
process.on('unhandledRejection', () => console.log('first\\n' + 'line\\n'.repeat(5000) + '\\x1b[31m# last'));
if (process.argv[2] !== 'fine') (async () => { await 0; throw new Error('boom'); })();`;

it('lists its tools, of which only those that run a command are not read-only, and calls them at once with its options', async () => {
  const { folder, client, call } = await connect(rejecting, '--traces', 'runs', '--ignore', 'unhandled-rejection');
  expect((await client.listTools()).tools.map(({ name, annotations }) => [name, annotations?.readOnlyHint])).toEqual(
    toolNames.map((name) => [name, name !== 'record' && name !== 'explore']),
  );
  await expect(call('findings', {})).rejects.toThrow('found no trace');
  const answers = await Promise.all(['fine', 'b'].map((run) => call('record', { command: ['app.mjs', run], timeoutSeconds: 600 })));
  expect(answers[1]).not.toContain('unhandled-rejection');
  const [traceA, traceB] = answers.map((answer) => /Trace: `(runs.+)`/.exec(answer)![1]);
  expect(await callHere(folder, 'compare', { traceA, traceB })).toContain('`app.mjs:3`');
});

it('records a command without input, and returns its findings and the end of its output', async () => {
  const folder = makeFolder({ 'app.mjs': rejecting });
  const answer = await callHere(folder, 'record', { command: ['node', 'app.mjs'], timeoutSeconds: 600 });
  expect(answer).toMatch(/unhandled-rejection `app.mjs:3`: .*boom/);
  expect(answer).toMatch(/End of the output:\n\n {4}…\n( {4}line\n)+ {4}# last$/);
  expect(answer).toContain((await callHere(folder, 'findings', {})).split('Trace: ')[1]);
});

it('stops a hanging program at the time limit, and answers questions about its waits', async () => {
  const folder = makeFolder({ 'app.mjs': hanging });
  let answer = '';
  // A busy machine can take longer than the limit to start the program. The limit ends all children of the tool's process.
  for (let timeoutSeconds = 1; !answer.endsWith('    started\n'); timeoutSeconds *= 3) {
    const result = await runCli(folder, 'tool', '--no-heap-snapshot', 'record', JSON.stringify({ command: ['app.mjs'], timeoutSeconds }));
    answer = result.stdout;
    expect(answer, result.stderr).toContain('stopped at the time limit');
  }
  const [, id] = /- (w\d+): save .*`app.mjs:3`/.exec(answer)!;
  expect(await callHere(folder, 'explain_wait', { target: './app.mjs:3' })).toMatch(/It depends on:\n.*lock.*`app.mjs:2`/);
  expect(await callHere(folder, 'find_concurrent', { target: id })).toMatch(/save \(t\d+\) started waiting/);
  await expect(callHere(folder, 'explain_wait', { target: 'pp.mjs:3' })).rejects.toThrow('found no wait');
});

it('explores a program, and returns the end of its output if it fails', async () => {
  const folder = makeFolder({ 'fails.cjs': "setTimeout(() => { throw new Error('too late'); });", 'fine.cjs': 'setTimeout(() => {});' });
  const explore = (program: string, runs: number) => callHere(folder, 'explore', { command: [program], runs, timeoutSeconds: 600 });
  expect(await explore('fails.cjs', 1)).toMatch(/End of the output:.*Error: too late/s);
  const runs = byEffort(2, 5);
  expect(await explore('fine.cjs', runs)).toContain(`No failure in ${runs} schedules`);
});

it('the traces of a search follow --no-output', async () => {
  const source = "let done; require('fs').access('.', () => (done = [])); console.log('printed'); setTimeout(() => done.length, 50);";
  const folder = makeFolder({ 'app.cjs': source });
  await callHere(folder, 'explore', { command: ['app.cjs'], timeoutSeconds: 600 }, '--no-output');
  const saved = globSync('.trace-concurrency/*.ctrace', { cwd: folder }).map((file) => loadTrace(join(folder, file)).trace);
  expect(saved.map(({ strings }) => strings.join().includes('printed'))).toEqual([false, false]);
});

it('the answer to a search names the two events whose order decides', () => {
  const report = JSON.parse(readFileSync(join(import.meta.dirname, '../../fixtures/editor/race/report.json'), 'utf8'));
  expect(explorationMarkdown(report)).toMatch(/It fails when .*bank.js:4.* before .*bank.js:5/);
});

it('stops an exploration at the time limit, and says so', async () => {
  const folder = makeFolder({ 'app.mjs': 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);' });
  const { stdout } = await runCli(folder, 'tool', 'explore', JSON.stringify({ command: ['app.mjs'], timeoutSeconds: 1 }));
  expect(stdout).toMatch(/stopped at the time limit.*increase timeoutSeconds/);
});

it.each(onlyThorough('the server is killed'))('stops the program and keeps its trace when %s', async () => {
  const { folder, transport, call } = await connect(hanging, '--no-heap-snapshot');
  const answer = call('record', { command: ['app.mjs'], timeoutSeconds: 600 });
  const pid = await vi.waitFor(() => Number(readFileSync(join(folder, 'pid'), 'utf8')), timeout);
  process.kill(transport.pid!, 'SIGKILL');
  await expect(answer).rejects.toThrow();
  await vi.waitFor(() => expect(traces(folder)).toEqual([expect.stringMatching(/\.ctrace$/)]), timeout);
  expect(isRunning(pid)).toBe(false);
});

it.each(['2025-11-25', ...onlyThorough('2026-07-28')])(
  'reports the progress of a long call, and stops its program and keeps its trace when it is canceled, in the revision %s',
  async (revision) => {
    const client = new Client(
      { name: 'test', version: '1' },
      revision === '2026-07-28' ? { versionNegotiation: { mode: { pin: revision } } } : {},
    );
    const cwd = makeFolder({ 'app.mjs': hanging });
    onTestFinished(() => client.close());
    await client.connect(new StdioClientTransport({ command: process.execPath, args: [commandLine, 'mcp', '--no-heap-snapshot'], cwd }), {
      timeout,
    });
    expect(client.getNegotiatedProtocolVersion()).toBe(revision);
    const controller = new AbortController();
    const request = { name: 'record', arguments: { command: ['app.mjs'], timeoutSeconds: 600 } };
    const messages: unknown[] = [];
    const answer = client.callTool(request, { timeout, signal: controller.signal, onprogress: ({ message }) => messages.push(message) });
    const pid = await vi.waitFor(() => Number(readFileSync(join(cwd, 'pid'), 'utf8')), timeout);
    await expect.poll(() => messages[0]).toBe('Running for 2 s');
    controller.abort();
    await expect(answer).rejects.toThrow();
    await vi.waitFor(() => expect(traces(cwd)).toEqual([expect.stringMatching(/\.ctrace$/)]), timeout);
    expect(isRunning(pid)).toBe(false);
  },
);

it('answers invalid messages with errors, and exits when its input ends', async () => {
  const { child, output, ended } = startCli(makeFolder(), 'mcp');
  const messages = [
    '"id":"x","method":7',
    '"id":1,"method":"a\u2028b"',
    '"method":"a"',
    '"id":2,"method":"tools/call","params":{"name":"a"}',
  ];
  child.stdin!.write(`{\nnull\n${messages.map((fields) => `{"jsonrpc":"2.0",${fields}}\n`).join('')}`);
  await output('"id":2');
  child.stdin!.end();
  const { stdout, code } = await ended;
  expect([code, stdout.match(/-32\d+/g)]).toEqual([0, ['-32700', '-32600', '-32600', '-32601', '-32602']]);
  expect(stdout.split('\n', 3).map((line) => JSON.parse(line).id)).toEqual([null, null, 'x']);
});
