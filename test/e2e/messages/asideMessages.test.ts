// The messages that only carry the others, and the options that match nothing.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { graphOf } from '../../../src/analysis/nodes/graphOf.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { launchHere } from '../support/launchHere.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { makeFolder } from '../support/runs.ts';

async function runFiles(files: Readonly<Record<string, string>>, ...args: readonly string[]) {
  const cwd = makeFolder();
  mkdirSync(join(cwd, 'node_modules/wrapper'), { recursive: true });
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  const { stderr } = await launchHere(cwd, ['run', '--level=full', '--out=run.ctrace', ...args]);
  const { messages, names } = graphOf(loadTrace(join(cwd, 'run.ctrace')).trace);
  return { cwd, stderr, shown: Array.from(messages.name, (name) => names[name]).flatMap(({ text, aside }) => (aside ? [] : text)) };
}

it('the first body of HTTP/2 is drawn with its header, and a refused connection has a name', async () => {
  const app = `const http2 = require('node:http2');
    const server = http2.createServer().listen(0, '127.0.0.1', () => {
      const url = 'http://127.0.0.1:' + server.address().port;
      const client = http2.connect(url);
      const call = client.request({ ':method': 'POST', ':path': '/a' }).resume();
      call.on('close', () => client.close(() => server.close(() => require('wrapper').connect(url)))).end('request');
    });
    server.on('stream', (stream) => stream.resume().on('end', () => { stream.respond(); stream.end('answer'); }));`;
  const library = "exports.connect = (url) => setTimeout(() => require('node:http2').connect(url).on('error', () => {}));";
  const { shown } = await runFiles({ 'app.js': app, 'node_modules/wrapper/index.js': library }, 'app.js');
  expect(shown).toEqual(['POST /a', '200 for POST /a', 'connect']);
});

it('run and check name the chosen fields that nothing had', async () => {
  const app = `let role = 'a'; const { port1, port2 } = new MessageChannel();
    port2.once('message', () => port2.close()); port1.postMessage({ step: 'vote', term: 1, granted: true });`;
  const { cwd, stderr } = await runFiles(
    { 'app.js': app },
    '--node-state=role,epoch',
    '--message-fields=term,grantd',
    '--name-field=stepp',
    'app.js',
  );
  const { stdout } = await runCliHere(cwd, 'check', 'run.ctrace');
  const hintsIn = (text: string) => text.replaceAll(/\s+/g, ' ').match(/--[\w-]+ \w+ matched nothing|Did you mean \w+/g);
  const first = [
    '--name-field stepp matched nothing',
    'Did you mean step',
    '--message-fields grantd matched nothing',
    'Did you mean granted',
  ];
  expect([hintsIn(stderr), hintsIn(stdout)]).toEqual([first, [...first, '--node-state epoch matched nothing']]);
  expect(loadTrace(join(cwd, 'run.ctrace')).trace.header).toMatchObject({ gaps: { length: 3 }, unmatchedOptions: 3 });
});

it('a state that is an object gets the advice to name one of its fields', async () => {
  const app = "function vote(n) { if (n.job?.step !== 'a' && n.job?.step !== 'b') n.job = { step: 'b' } } vote({})";
  expect((await runFiles({ 'app.js': app }, '--node-state=job', 'app.js')).stderr).toMatch(
    /Name\s+one\s+of\s+its\s+fields,\s+as\s+in\s+job\.FIELD/,
  );
});
