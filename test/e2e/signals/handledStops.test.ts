// A program that handles the signal to stop, and then exits with code 0.

import { expect, it } from 'vitest';
import { makeFolder, startCli } from '../../unit/cli/commandLine.ts';
import { runCliHere } from '../support/runCliHere.ts';

const hangs = `import { once } from 'node:events';
import { createServer } from 'node:net';
const server = createServer().listen(0, '127.0.0.1');
process.on('SIGINT', () => server.close());
async function serve() {
  await once(server, 'close');
}
setTimeout(() => console.log('waits'), 1);
await serve();`;

it('a run says that it was stopped, and lists the wait that its handler has ended', async () => {
  const cwd = makeFolder({ 'app.mjs': hangs });
  const running = startCli(cwd, 'run', '--level', 'full', '--out', 'run.ctrace', 'app.mjs');
  await running.output('waits');
  running.child.kill('SIGINT');
  const { code, stderr } = await running.ended;
  expect(code).toBe(0);
  for (const text of [stderr, (await runCliHere(cwd, 'check', 'run.ctrace')).stdout]) {
    expect(text).toMatch(/Exit code 0 after .*: stopped by SIGINT/);
    expect(text).toMatch(/app.mjs:6: When SIGINT arrived: serve has waited .* for the event "close"/);
    expect(text).not.toMatch(/^No findings$/m);
  }
});
