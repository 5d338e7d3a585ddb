// The flight recorder in unusual states: after a pause, without file descriptors, and without the addon.

import { expect, it } from 'vitest';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { expireStart, files, register, request, savedOn, startRegistered } from '../../e2e/support/flightServer.ts';
import { runCliHere } from '../../e2e/support/runCliHere.ts';
import { isTimed } from '../../support/anySpeed.ts';
import { makeFolder, start } from '../../unit/cli/commandLine.ts';

it.each([
  ['a stall', '/block', 4],
  ['an endless loop', '/spin', 11],
])('saves a trace with the line of %s after the start of the run has expired', async (_, path, line) => {
  const cwd = makeFolder(files);
  const server = startRegistered(cwd, '--keep 800ms --save-on stall=350ms');
  await expireStart(cwd, server);
  void request(server, path);
  const findings = collectFindings(await savedOn(cwd, 'stall')).filter((each) => each.location?.line === line || !isTimed(each.rule));
  expect(findings).toMatchObject([{ rule: 'event-loop-blocked', location: { line } }]);
});

it('reports a request that was open before a pause', async () => {
  const cwd = makeFolder(files);
  const server = startRegistered(cwd, '');
  void request(server, '/hang');
  for (const command of ['pause', 'resume', 'save']) {
    for (let round = 0; round < 2; round++) await request(server, '/slow');
    await runCliHere(cwd, command, String(server.child.pid));
  }
  const trace = await savedOn(cwd, 'command');
  expect(trace.header.gaps).toEqual([expect.stringContaining('recording was paused')]);
  expect(collectFindings(trace).map(({ id }) => id)).toContain('openRequest GET /hang');
});

it.runIf(process.platform !== 'win32')('saves a trace for an error while it has no free file descriptor', async () => {
  const cwd = makeFolder({
    'full.cjs': `
        process.on('unhandledRejection', () => {});
        console.log('started');
        setInterval(() => {
          for (;;) try { require('fs').openSync('/dev/null'); } catch (error) { return Promise.reject(error); }
        }, 100);`,
  });
  const limited = ['-c', 'ulimit -n 100 && exec "$@"', 'sh', process.execPath, '--require', register, 'full.cjs'];
  await start(cwd, 'sh', limited).output('started');
  expect((await savedOn(cwd, 'error')).header).toMatchObject({ ended: null, trigger: { detail: expect.stringContaining('EMFILE') } });
});

it('saves a trace for the stall of an idle program at level watch without the addon', async () => {
  const cwd = makeFolder({ ...files, 'stalling.cjs': "console.log('starting', 1); setImmediate(require('./server.cjs').block);" });
  await startRegistered(cwd, '--level watch --write-mode buffered --save-on stall=300ms', ['stalling.cjs']).output('port');
  expect((await savedOn(cwd, 'stall')).header.trigger).toMatchObject({ kind: 'stall' });
});
