// Explores a program, replays it with `--debug`, and checks the breakpoints that are hit.

import { readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished } from 'vitest';
import { withNodeOptions } from '../../support/nodeOptions.ts';
import { commandLine, makeFolder, start } from '../../unit/cli/commandLine.ts';
import { launchHere } from './launchHere.ts';

/** Each script has a breakpoint in its second line. */
const scripts = {
  'imported.mts': 'const step: number = 1;\nconsole.log(step);',
  'common.cjs':
    "const { runInThisContext } = require('node:vm');\nrequire('./required.cts');\nrunInThisContext('\\nconsole.log(3);', __dirname + '/compiled.js');",
  'required.cts': 'const step: number = 2;\nconsole.log(step);',
  'compiled.js': '',
  'app.mjs': `import './imported.mts'; import './common.cjs'; import { appendFileSync } from 'node:fs';
for (const file of ['data', import.meta.dirname + '/data']) appendFileSync(file, ' changed');
setTimeout(() => { process.exitCode = 1; }, 1);`,
};

/** Continues at each stop, and resolves to the URLs of the breakpoints that were hit. */
function debug(address: string, urls: readonly string[]): Promise<ReadonlySet<string>> {
  const [socket, hit] = [new WebSocket(address), new Set<string>()];
  let id = 0;
  const post = (method: string, params = {}): void => socket.send(JSON.stringify({ id: ++id, method, params }));
  socket.onopen = () => {
    post('Debugger.enable');
    post('NodeRuntime.notifyWhenWaitingForDisconnect', { enabled: true });
    for (const url of urls) post('Debugger.setBreakpointByUrl', { url, lineNumber: 1 });
    post('Runtime.runIfWaitingForDebugger');
  };
  socket.onmessage = ({ data }) => {
    const { method, params } = JSON.parse(data);
    if (method === 'NodeRuntime.waitingForDisconnect') socket.close();
    if (method !== 'Debugger.paused') return;
    for (const name of params.hitBreakpoints) hit.add(name.slice(name.indexOf('file:')));
    post('Debugger.resume');
  };
  return new Promise((resolve) => socket.addEventListener('close', () => resolve(hit)));
}

export async function expectBreakpoints(exploring: readonly string[], replaying: readonly string[]): Promise<void> {
  const cwd = realpathSync(makeFolder({ ...scripts, data: 'original' }));
  await launchHere(cwd, ['explore', '--runs=1', '--no-timeline', '--out=run.json', ...exploring, 'app.mjs']);
  const environment = { ...process.env, NODE_OPTIONS: withNodeOptions('--inspect-port=0') };
  const { child, ended } = start(cwd, process.execPath, [commandLine, 'replay', 'run.json', '--debug', ...replaying], environment);
  onTestFinished(() => void child.kill());
  const address = await new Promise<string>((resolve) => {
    let output = '';
    for (const stream of [child.stdout, child.stderr])
      stream!.on('data', (text) => {
        output += text;
        const found = /ws:\/\/127\.0\.0\.1:\S+(?=\s)/.exec(output);
        if (found !== null) resolve(found[0]);
      });
  });
  const urls = Object.keys(scripts).map((name) => pathToFileURL(join(cwd, name)).href);
  const hit = await debug(address, urls);
  expect((await ended).stderr).toContain('The same failure, in the same order');
  expect([readFileSync(join(cwd, 'data'), 'utf8'), [...hit]]).toEqual(['original', urls]);
}
