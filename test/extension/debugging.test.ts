// Debug sessions, with a test in the place of the JavaScript debugger.

import { existsSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { readRunAt } from '../../src/extension/readRun.ts';
import { autoVariable } from '../../src/host/auto/autoRecording.ts';
import { positionExpression } from '../../src/model/contract/debugging.ts';
import { openWindow } from '../support/standIn/openWindow.ts';
import { until } from '../support/standIn/prompts.ts';
import { root } from '../support/standIn/workspace.ts';
import { addStoredRun } from '../support/vscode/stored.ts';
import { start } from '../unit/cli/commandLine.ts';

const launch = { type: 'node', request: 'launch' };

async function resolve(w, config: object) {
  await w.vscode.debug.startDebugging(w.vscode.workspace.workspaceFolders[0], config);
  return w.debug.sessions.at(-1).configuration;
}

describe('a debug configuration', () => {
  it.each([
    [{}, false, undefined],
    [{}, true, 'debug'],
    [{ traceConcurrency: false }, true, undefined],
    [{ traceConcurrency: true, noDebug: true }, false, 'noDebug'],
    [{ type: 'trace-concurrency' }, false, 'debug'],
    [{ request: 'attach' }, true, undefined],
    [{ __pendingTargetId: 'child' }, true, undefined],
  ])('with %j and recordDebugSessions %s is recorded as %s', async (config, recordDebugSessions, tag) => {
    const { env } = await resolve(openWindow({ settings: { recordDebugSessions } }), { ...launch, ...config });
    expect(env && JSON.parse(env[autoVariable]).tag).toBe(tag);
  });

  it('keeps its own options and skipped files', async () => {
    const w = openWindow({ files: { '.env': 'NODE_OPTIONS=--no-warnings' } });
    const own = { traceConcurrency: true, envFile: w.path('.env'), env: { A: '1' }, skipFiles: ['x'] };
    expect(await resolve(w, { ...launch, ...own })).toMatchObject({
      env: { A: '1', NODE_OPTIONS: expect.stringMatching(/(?=.*--no-warnings).*enter\.cjs/) },
      skipFiles: ['x', `${root}/dist/**`],
      enableContentValidation: false,
    });
  });

  it('with a Node.js that is too old is offered the one of runs, until the user takes it', async () => {
    const w = openWindow({ settings: { node: '/new/node' }, versionOf: (file: string) => (file === 'node' ? 'v20.11.0' : 'v24.1.0') });
    const start = async () => (await resolve(w, { ...launch, traceConcurrency: true, runtimeExecutable: 'node' })).runtimeExecutable;
    const answer = async (button: string) => (await Promise.all([start(), w.answer('cannot record a timeline', button)]))[0];
    expect([await answer('Debug Without Timeline'), await answer('Use Node.js 24.1.0'), await start()]).toEqual([
      'node',
      '/new/node',
      '/new/node',
    ]);
  });

  it('with a Node.js that is too old does not start if the user cancels the question', async () => {
    const w = openWindow({ versionOf: () => 'v20.11.0' });
    const config = { ...launch, traceConcurrency: true, runtimeExecutable: 'node' };
    await Promise.all([
      w.vscode.debug.startDebugging(w.vscode.workspace.workspaceFolders[0], config),
      w.answer('cannot record a timeline'),
    ]);
    expect(w.debug.sessions).toEqual([]);
  });

  it.each([
    ['app/contract.ts', 'app/main.ts'],
    ['test/calls.ts', 'test/calls.ts'],
  ])('for %s of a project in a subfolder runs %s', async (open, program) => {
    const configurations = [{ program: `\${workspaceFolder}/app/main.ts`, traceConcurrency: true }];
    const w = openWindow({ files: { [`rpc/${open}`]: '', 'rpc/.vscode/launch.json': JSON.stringify({ configurations }) } });
    await w.edit(`rpc/${open}`);
    expect((await resolve(w, { type: 'trace-concurrency' })).program).toBe(w.path(`rpc/${program}`));
  });

  it('is made for the active file if there is no launch.json', async () => {
    const w = openWindow({ settings: { arguments: ['a'] } });
    await w.edit('slow.ts');
    expect(await resolve(w, { type: 'trace-concurrency' })).toMatchObject({
      type: 'pwa-node',
      program: w.path('slow.ts'),
      args: ['a'],
      traceConcurrency: true,
    });
  });
});

it('a JavaScript Debug Terminal is recorded by its command, or by the setting unless its configuration is exempt', async () => {
  const w = openWindow();
  await w.execute('openDebugTerminal');
  expect(w.calls('extension.js-debug.createDebuggerTerminal')[0][2].env.NODE_OPTIONS).toContain('enter.cjs');
  const registered = Promise.withResolvers();
  const api = { registerDebugTerminalOptionsProvider: (provider) => registered.resolve(provider) ?? { dispose() {} } };
  w.extensions.set('ms-vscode.js-debug', { activate: async () => api });
  await w.configure('recordDebugSessions', true);
  const { provideTerminalOptions } = await registered.promise;
  const exempt = await resolve(w, { type: 'node-terminal', request: 'launch', traceConcurrency: false });
  expect(provideTerminalOptions(exempt).env.NODE_OPTIONS).toBeUndefined();
  w.vscode.window.createTerminal(provideTerminalOptions({ cwd: w.folder }));
  expect((await resolve(w, { type: 'node-terminal', request: 'attach' })).traceConcurrency).toBe(true);
});

it('the timeline of a debugged program is in the panel, follows its stops, steps it, and adds breakpoints that end with the run', async () => {
  const w = openWindow({ settings: { findings: 'never', heapSnapshot: false } });
  const { debug } = w.vscode;
  await w.execute('debugCurrentFile', w.uri('slow.ts'));
  const [parentSession] = w.debug.sessions;
  const { program, env } = parentSession.configuration;
  await start(w.folder, process.execPath, [program], { ...process.env, ...env }).output('round');
  const page = await until(() => w.views.get('traceConcurrency.timelinePanel').webview);
  expect(await page.last('opened')).toMatchObject({ live: true, canStop: true });
  const trace = w.rows()[0].id;

  const position = { runId: readRunAt(trace).manifest.runId, timeNs: 5, taskId: 7 };
  const stackFrames = [9, 22].map((line, id) => ({ id, name: `at${line}`, source: { path: program }, line, column: 1 }));
  async function customRequest(command: string, { expression, frameId }) {
    if (command === 'evaluate') return { result: JSON.stringify(expression === positionExpression && frameId === 0 ? position : null) };
    const body = structuredClone({ stackFrames });
    tracker.onDidSendMessage({ type: 'response', command, request_seq: 1, body });
    return body;
  }
  const session = { id: 'thread', parentSession, customRequest };
  const factory = w.debug.trackers.get('pwa-node');
  expect(factory.createDebugAdapterTracker(parentSession)).toBeUndefined();
  const tracker = factory.createDebugAdapterTracker(session);
  const state = async () => (await page.last('debug')).state;
  tracker.onDidSendMessage({ type: 'event', event: 'stopped', body: { reason: 'step', threadId: 3 } });
  const stop = { sessionId: 'thread', position: { ...position, taskId: 0 }, location: { file: program, line: 9, column: 1 } };
  const history = [{ timeNs: position.timeNs, followsStep: false, location: stop.location, statement: 'await sleep(50)' }];
  await expect.poll(state).toEqual({ stops: [stop], focus: { position: stop.position, asyncFrame: null }, history });
  w.debug.fire('onDidChangeActiveStackItem', new w.vscode.DebugStackFrame(session, 3, 1));
  await expect.poll(state).toMatchObject({ focus: { asyncFrame: { name: 'at22', location: { line: 22 } } } });

  const step = { kind: 'step', sessionId: 'thread', action: 'stepOver' };
  const other = w.uri(addStoredRun(w.folder, 'words'));
  await w.vscode.commands.executeCommand('vscode.open', other);
  for (const each of [await w.timeline('words'), page]) each.send(step);
  expect(w.calls('workbench.action.debug.stepOver')).toEqual([[undefined, { sessionId: 'thread', threadId: 'thread:thread:3' }]]);
  tracker.onDidSendMessage({ type: 'event', event: 'continued', body: {} });
  expect([await state(), w.calls('workbench.action.focusPreviousGroup')]).toEqual([{ stops: [], focus: null, history }, []]);
  // The source of this stop would cover the other timeline.
  tracker.onDidSendMessage({ type: 'event', event: 'stopped', body: { reason: 'breakpoint', threadId: 3 } });
  await expect.poll(state).toMatchObject({ stops: [stop] });
  expect(w.calls('workbench.action.focusPreviousGroup')).toHaveLength(1);
  const stateAfter = (command: string) => {
    tracker.onWillReceiveMessage({ type: 'request', seq: 9, command, arguments: {} });
    tracker.onDidSendMessage({ type: 'event', event: 'continued', body: {} });
    return state();
  };
  expect([(await stateAfter('next')).isStepping, (await stateAfter('continue')).isStepping]).toEqual([true, undefined]);
  await debug.stopDebugging(session);
  expect((await state()).stops).toEqual([]);
  debug.activeDebugSession = parentSession;

  const own = new w.vscode.SourceBreakpoint(new w.vscode.Location(w.uri('slow.ts'), new w.vscode.Position(9, 0)));
  debug.addBreakpoints([own]);
  const offers = ['log', 'overlap'].map((kind) => ({ kind, subject: 'step #2', condition: kind, after: stop.location }));
  for (const [count, [kind, line]] of [
    ['Log this task', '10: '],
    ['another call of it waits', '9: '],
  ].entries()) {
    page.send({ kind: 'addBreakpoint', offers });
    await w.answer('Select the breakpoint to add', kind);
    expect((await w.answer('Select the line in slow.ts for step #2', line)).active.label).toMatch(/^10: /);
    await until(() => debug.breakpoints[count].condition);
  }
  expect(debug.breakpoints.map(({ condition }) => condition)).toEqual(['log && void console.log("step #2 reached slow.ts:10")', 'overlap']);

  page.send({ kind: 'recordMore', suggestion: 'variables' });
  await w.answer('Select what to record', ['Variables']);
  await w.prompt('under a debugger');
  expect((await w.nextRun()).args).toContain('--variables');
  await expect.poll(() => debug.breakpoints.map(({ condition }) => condition)).toEqual(['overlap', undefined]);
  expect([await state(), existsSync(trace)]).toEqual([null, true]);
});
