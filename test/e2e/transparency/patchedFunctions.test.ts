// Programs that could notice the functions that the tracer puts in place of those of Node.js.

import { expect, it } from 'vitest';
import { makeFolder, runNode } from '../../unit/cli/commandLine.ts';
import { record } from '../support/record.ts';

async function runBoth(program: string): Promise<readonly { readonly stdout: string; readonly stderr: string }[]> {
  const cwd = makeFolder({ 'app.cjs': program });
  return [await runNode(cwd, 'app.cjs'), await record(['--level', 'full', 'app.cjs'], { node: process.execPath, cwd })];
}

it('an uncaught error of a file operation prints no source of the tracer', async () => {
  const [alone, traced] = await runBoth(`require('node:fs').readFileSync('missing');`);
  expect(traced.stderr.slice(0, 2000).trimStart()).toBe(alone.stderr.slice(alone.stderr.indexOf('Error: ENOENT')));
});

it('an alias of a method of responses stays the same function', async () => {
  const [alone, traced] = await runBoth(`
    const http = require('node:http');
    const server = http.createServer((request, response) => {
      response.end();
      console.log(response.writeHeader === response.writeHead);
      try { response.writeHead(200); } catch (error) { console.log(error.stack); }
      server.close();
    });
    server.listen(0, '127.0.0.1', () => http.get({ host: '127.0.0.1', port: server.address().port, agent: false }, (response) => response.resume()));`);
  expect(traced.stdout).toBe(alone.stdout);
});
