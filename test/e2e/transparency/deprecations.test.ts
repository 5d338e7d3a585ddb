// The tracer and the scheduler under the options that turn every use of a deprecated function into an error.

import { describe, expect, it } from 'vitest';
import { withNodeOptions } from '../../support/nodeOptions.ts';
import { nodes } from '../../support/nodes.ts';
import { makeMachine } from '../support/oldNode.ts';
import { commandLine, run } from '../support/runs.ts';

const program = `import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer, get } from 'node:http';
import { setImmediate, setTimeout } from 'node:timers/promises';
const server = createServer((_, response) => response.end()).listen(0, '127.0.0.1');
await once(server, 'listening');
const [response] = await once(get({ host: '127.0.0.1', port: server.address().port, agent: false }), 'response');
await Promise.all([once(response.resume(), 'end'), setTimeout(1), setImmediate(), readFile('app.mjs')]);
server.close();
console.log(String(execFileSync('/bin/sh', ['-c', 'echo done'])));`;

describe.each(nodes)('under --pending-deprecation --throw-deprecation on Node $version', ({ path }) => {
  it.each([
    ['run', ['--quiet'], 'done\n\n'],
    ['explore', ['--runs', '1', '--json'], '"kind":"noFailure"'],
  ])('%s adds no error', async (subcommand, options, output) => {
    const { cwd, write } = makeMachine();
    write('app.mjs', program);
    const env = { ...process.env, NODE_OPTIONS: withNodeOptions('--pending-deprecation --throw-deprecation') };
    const ending = await run(path, [commandLine, subcommand, ...options, 'app.mjs'], { cwd, env });
    expect(ending).toMatchObject({ stdout: expect.stringContaining(output), stderr: '', code: 0 });
  });
});
