// An error fails a handler only if it is the handler's own, and older versions of a library have handlers too.

import { cpSync, mkdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { record } from '../../e2e/support/record.ts';
import { root } from '../../e2e/support/runs.ts';
import { hasBrokers } from '../../support/brokerServers.ts';
import { describeActivities } from '../../support/describeActivities.ts';
import { makeFolder } from '../../unit/cli/commandLine.ts';

const programs = join(root, 'test/packages/brokers/programs');

async function traceOf(args: readonly string[], cwd = programs) {
  const { code, stderr, trace } = await record(['--level=full', ...args], { node: process.execPath, cwd });
  expect(code, stderr).toBe(0);
  return loadTrace(trace).trace;
}

describe.skipIf(!hasBrokers())('with real brokers', { timeout: 240_000 }, () => {
  it('a listener has not failed if it catches the rejection of a promise that is only a signal', async () => {
    expect(describeActivities(await traceOf(['caughtInListener.mjs']), 'event')).toEqual({
      'WS /caught succeeded': 1,
      'WS /caughtLater succeeded': 1,
      'WS /loggedError failed': 1,
      'WS /passedOn failed': 1,
      'WS /afterValue failed': 1,
      'WS /afterThenable failed': 1,
    });
  });

  it.each(['1', '2'])('a mistake of the client fails no tool in version %s of the SDK of MCP', async (version) => {
    expect(describeActivities(await traceOf(['mcpMistakes.mjs', version]), 'rpc')).toEqual({
      'wrongInput InvalidParams succeeded': 1,
      'unknownTool InvalidParams succeeded': 1,
      'wrongOutput failed': 1,
      'throws failed': 1,
      'relays failed': 1,
    });
  });

  it('records the handlers of a server whose upgrade has the parameters of ws 7', async () => {
    const cwd = realpathSync(makeFolder());
    cpSync(join(programs, '../node_modules/ws'), join(cwd, 'node_modules/ws'), { recursive: true });
    cpSync(join(programs, 'caughtInListener.mjs'), join(cwd, 'app.mjs'));
    const file = join(cwd, 'node_modules/ws/lib/websocket-server.js');
    const older = readFileSync(file, 'utf8').replaceAll(
      /completeUpgrade\(\s*extensions,\s*key,\s*protocols,/g,
      'completeUpgrade(key, extensions,',
    );
    writeFileSync(file, `const protocols = new Set();\n${older}`);
    expect(describeActivities(await traceOf(['app.mjs'], cwd), 'event')).toMatchObject({ 'WS /caught succeeded': 1 });
  });

  it('records the handlers of mqtt 5.0, whose files are in another folder', async () => {
    const files = {
      'node_modules/mqtt/package.json': '{ "name": "mqtt", "version": "5.0.0", "main": "build/src/lib/handlers/publish.js" }',
      'node_modules/mqtt/build/src/lib/handlers/publish.js': "module.exports = (client) => { client.emit('message', 'lamps', 'on'); };",
      'app.cjs': "require('mqtt')(new (require('node:events'))().on('message', () => {}));",
    };
    const cwd = realpathSync(makeFolder());
    mkdirSync(join(cwd, 'node_modules/mqtt/build/src/lib/handlers'), { recursive: true });
    for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
    expect(describeActivities(await traceOf(['app.cjs'], cwd), 'message')).toEqual({ 'lamps succeeded': 1 });
  });
});
