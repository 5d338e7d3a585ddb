// `trace-concurrency mcp`, called by the client of the official SDK.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { expect, it, onTestFinished, vi } from 'vitest';
import { isRunning } from '../../../src/host/runFolder/writers.ts';
import { toolNames } from '../../../src/protocol/agentTools.ts';
import { byEffort, onlyThorough } from '../../support/thorough.ts';
import { commandLine, makeFolder, startCli, traces } from '../../unit/cli/commandLine.ts';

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

const flakyProgram = `import { stat } from 'node:fs/promises';
let stats;
const load = async () => { stats = await stat('.'); };
void load();
setTimeout(() => { if (!stats) throw new Error('too late'); }, 20);`;

async function connect(program: string, ...options: readonly string[]) {
  const folder = makeFolder({ 'app.mjs': program });
  const client = new Client({ name: 'test', version: '1' });
  const transport = new StdioClientTransport({ command: process.execPath, args: [commandLine, 'mcp', ...options], cwd: folder });
  onTestFinished(() => client.close());
  await client.connect(transport, { timeout });
  const call = async (name: string, input: Record<string, unknown>, signal = new AbortController().signal): Promise<string> => {
    const { content, isError } = await client.callTool({ name, arguments: input }, { timeout, signal });
    const text = content[0].type === 'text' ? content[0].text : '';
    if (isError) throw new Error(text);
    return text;
  };
  return { folder, client, transport, call };
}

it('lists its tools, of which only those that run a command are not read-only', async () => {
  const { tools } = await (await connect('')).client.listTools();
  expect(tools.map(({ name, annotations }) => [name, annotations?.readOnlyHint])).toEqual(
    toolNames.map((name) => [name, name !== 'record' && name !== 'explore']),
  );
});

it('records a command without input, and returns its findings and the end of its output', async () => {
  const { call } = await connect(`for await (const _ of process.stdin);
process.on('unhandledRejection', () => console.log('first\\n' + 'line\\n'.repeat(5000) + '\\x1b[31m# last'));
(async () => { await 0; throw new Error('boom'); })();`);
  await expect(call('findings', {})).rejects.toThrow('found no trace');
  const answer = await call('record', { command: ['node', 'app.mjs'], timeoutSeconds: 600 });
  expect(answer).toMatch(/unhandled-rejection `app.mjs:3`: .*boom/);
  expect(answer).toMatch(/End of the output:\n\n {4}…\n( {4}line\n)+ {4}# last$/);
  expect(answer).toContain((await call('findings', {})).split('Trace: ')[1]);
});

it('stops a hanging program at the time limit, and answers questions about its waits', async () => {
  const { call } = await connect(hanging);
  let answer = '';
  // A busy machine can take longer than the limit to start the program.
  for (let timeoutSeconds = 1; !answer.endsWith('    started'); timeoutSeconds *= 3)
    answer = await call('record', { command: ['app.mjs'], timeoutSeconds });
  expect(answer).toContain('stopped at the time limit');
  const [, id] = /- (w\d+): save .*`app.mjs:3`/.exec(answer)!;
  expect(await call('explain_wait', { target: './app.mjs:3' })).toMatch(/It depends on:\n.*lock.*`app.mjs:2`/);
  expect(await call('find_concurrent', { target: id })).toMatch(/save \(t\d+\) started waiting/);
  await expect(call('explain_wait', { target: 'pp.mjs:3' })).rejects.toThrow('found no wait');
});

it('compares two runs that were recorded at the same time, with the options of the server', async () => {
  const program = `process.on('unhandledRejection', () => {});\nif (process.argv[2] === 'b') (async () => { await 0; throw new Error('boom'); })();`;
  const { call } = await connect(program, '--traces', 'runs', '--ignore', 'unhandled-rejection');
  const answers = await Promise.all(['a', 'b'].map((run) => call('record', { command: ['app.mjs', run], timeoutSeconds: 600 })));
  expect(answers[1]).not.toContain('unhandled-rejection');
  const [traceA, traceB] = answers.map((answer) => /Trace: `(runs.+)`/.exec(answer)![1]);
  expect(await call('compare', { traceA, traceB })).toContain('`app.mjs:2`');
});

it.each(['the call is canceled', ...onlyThorough('the server is killed')])(
  'stops the program and keeps its trace when %s',
  async (reason) => {
    const { folder, transport, call } = await connect(hanging);
    const controller = new AbortController();
    const answer = call('record', { command: ['app.mjs'], timeoutSeconds: 600 }, controller.signal);
    const pid = await vi.waitFor(() => Number(readFileSync(join(folder, 'pid'), 'utf8')), timeout);
    if (reason === 'the call is canceled') controller.abort();
    else process.kill(transport.pid!, 'SIGKILL');
    await expect(answer).rejects.toThrow();
    await vi.waitFor(() => expect(traces(folder)).toEqual([expect.stringMatching(/\.ctrace$/)]), timeout);
    expect(isRunning(pid)).toBe(false);
  },
);

it('explores a program until it fails, and finds no failure after the fix', async () => {
  const { folder, call } = await connect(flakyProgram);
  const found = await call('explore', { command: ['app.mjs'], timeoutSeconds: 600 });
  expect(found).toMatch(/It fails when .*app.mjs:\d.* before .*app.mjs:\d/);
  expect(found).toMatch(/End of the output:.*Error: too late/s);
  writeFileSync(join(folder, 'app.mjs'), flakyProgram.replace('void load', 'await load'));
  const runs = byEffort(2, 5);
  expect(await call('explore', { command: ['app.mjs'], runs, timeoutSeconds: 600 })).toContain(`No failure in ${runs} schedules`);
});

it('stops an exploration at the time limit, and says so', async () => {
  const { call } = await connect('for (;;);');
  expect(await call('explore', { command: ['app.mjs'], timeoutSeconds: 1 })).toMatch(/stopped at the time limit.*increase timeoutSeconds/);
});

it.each(['2025-11-25', ...onlyThorough('2026-07-28')])('reports the progress of a long call, in the revision %s', async (revision) => {
  const client = new Client(
    { name: 'test', version: '1' },
    revision === '2026-07-28' ? { versionNegotiation: { mode: { pin: revision } } } : {},
  );
  const cwd = makeFolder({ 'app.mjs': hanging });
  onTestFinished(() => client.close());
  await client.connect(new StdioClientTransport({ command: process.execPath, args: [commandLine, 'mcp'], cwd }), { timeout });
  expect(client.getNegotiatedProtocolVersion()).toBe(revision);
  const controller = new AbortController();
  const request = { name: 'record', arguments: { command: ['app.mjs'], timeoutSeconds: 600 } };
  const answer = client.callTool(request, { timeout, signal: controller.signal, onprogress: ({ message }) => controller.abort(message) });
  await expect(answer).rejects.toThrow('Running for 2 s');
});

it('answers invalid messages with errors, and exits when its input ends', async () => {
  const { child, output, ended } = startCli(makeFolder(), 'mcp');
  const valid = ['"id":1,"method":"a\u2028b"', '"method":"a"', '"id":2,"method":"tools/call","params":{"name":"a"}'];
  child.stdin!.write(`{\nnull\n${valid.map((fields) => `{"jsonrpc":"2.0",${fields}}\n`).join('')}`);
  await output('"id":2');
  child.stdin!.end();
  const { stdout, code } = await ended;
  expect([code, stdout.match(/-32\d+/g)]).toEqual([0, ['-32700', '-32600', '-32601', '-32602']]);
});
