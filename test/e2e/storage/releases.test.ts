// Uses the command line on what earlier releases have stored, and compares its JSON fields with theirs.

import { once } from 'node:events';
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { checkInvariants } from '../../../src/analysis/nodes/checkInvariants.ts';
import type { GlobalState } from '../../../src/analysis/nodes/searchCuts.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import {
  clusterRelease,
  type Fields,
  firstRelease,
  missingFields,
  readJson,
  releasedInfo,
  releasedLines,
  releasesFolder,
  secondRelease,
  storeRelease,
  valuesRelease,
  withCurrentNames,
} from '../../support/releases.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { exportLinesOf, makeFolder, programs, run } from '../support/runs.ts';

/** Whether `fetch` opens a spare connection after an aborted request, as it does in older versions of Node.js. */
async function reconnectsAfterAbort(): Promise<boolean> {
  const abort = new AbortController();
  const server = createServer((_, response) => (abort.signal.aborted ? response.end() : abort.abort()));
  let connections = 0;
  server.on('connection', () => connections++);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  await fetch(url, { signal: abort.signal }).catch(() => fetch(url));
  server.close().closeAllConnections();
  return connections > 2;
}

/** A folder with the programs of the fixtures. */
function makeProject(): string {
  const folder = makeFolder();
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  cpSync(join(releasesFolder, 'programs'), folder, { recursive: true });
  return folder;
}

describe('the JSON of the releases', () => {
  it('finds the fields of the releases in run --json', async () => {
    const { stderr } = await runCliHere(makeProject(), 'run', '--json', '--level', 'full', 'app.mjs');
    // Stalls and findings depend on the load of the machine.
    const fields = { stalls: [], findings: [] };
    for (const release of [firstRelease, secondRelease, storeRelease, clusterRelease, valuesRelease])
      expect(missingFields({ ...withCurrentNames(readJson(release, 'full.run.json')), ...fields }, JSON.parse(stderr))).toEqual([]);
  });

  it.each(['6ffe40f/full.ctrace', '6ffe40f/light.ctrace', '65a7b36e/full.ctrace', '98e7869a/full.ctrace'])(
    'finds the fields of info --json for %s',
    async (name) => {
      const released = releasedInfo(name);
      const { stdout, stderr } = await runCliHere(releasesFolder, 'info', name, '--json');
      // The stalls of the first release were times in which the machine was busy, not the program.
      expect([missingFields({ ...released, stalls: [] }, JSON.parse(stdout)), stderr]).toEqual([[], '']);
      const { format, level, counts, lanes, transports, machine, neverSettled, writeModes, runId, dropped } = released;
      const values = { format, level, counts, lanes, transports, neverSettled, writeModes, runId, dropped };
      const { cpus, processes } = machine as Fields;
      // This release has counted the tracer's heap snapshot, after the end of the run, as the program's work.
      if (name === '98e7869a/full.ctrace')
        Object.assign((processes as Fields[])[0]!, {
          maxMemoryBytes: 91_803_648,
          runnableNs: 1213163339.6680002,
          runningNs: 422825443.28499997,
        });
      const defined = (fields: Fields): Fields => JSON.parse(JSON.stringify(fields)) as Fields;
      expect(JSON.parse(stdout)).toMatchObject(defined({ ...values, machine: { cpus, processes } }));
    },
  );

  it.each(['65a7b36e', '108ee9d4', '98e7869a', '8a0aa10a'])('finds the fields of check --json of %s', async (commit) => {
    const release = join(releasesFolder, commit);
    const { stdout } = await runCliHere(release, 'check', 'full.ctrace', '--json');
    expect(missingFields(readJson(release, 'full.check.json'), JSON.parse(stdout))).toEqual([]);
  });
});

describe('what a release has stored', () => {
  it('is explained, compared, searched and exported', async () => {
    const cwd = makeProject();
    const trace = join(firstRelease, 'full.ctrace');
    const [explained, compared, searched, exported] = [
      await runCliHere(cwd, 'tool', 'explain_wait', JSON.stringify({ trace, target: 'echo' })),
      await runCliHere(cwd, 'diff', trace, trace),
      await runCliHere(cwd, 'find', '1'.repeat(32), firstRelease),
      await runCliHere(cwd, 'export', join(firstRelease, 'folder'), '--format', 'html', '-o', 'run.html'),
    ];
    expect(explained).toMatchObject({ code: 0, stderr: '', stdout: expect.stringContaining('app.mjs:15') });
    expect([compared, exported]).toMatchObject([
      { code: 0, stderr: '' },
      { code: 0, stderr: '' },
    ]);
    expect(searched.stderr).toMatch(/^No recorded request.*Traces searched: 8\n$/);
    expect(readFileSync(join(cwd, 'run.html'), 'utf8')).toContain('id="trace"');
  });

  it('is pulled from a store, with all that its release pulled', async () => {
    const cwd = makeProject();
    cpSync(join(storeRelease, 'store'), join(cwd, 'store'), { recursive: true });
    const pulled = await runCliHere(cwd, 'pull', 'store', '--trace-id', '5'.repeat(32), '-o', 'a.ctrace');
    expect(pulled).toMatchObject({ code: 0, stderr: 'Merged 1 run of 1 machine into a.ctrace\n' });
    for (const type of ['task', 'wait', 'message', 'span']) {
      const released = releasedLines('108ee9d4/pulled').filter((line) => line.type === type);
      expect(released).not.toEqual([]);
      // That release did not know that only the thread has held up this wait.
      const corrected = released.map((line) => (line.id === 'w2' ? { ...line, readyNs: line.startNs } : line));
      expect(exportLinesOf(join(cwd, 'a.ctrace'), type)).toMatchObject(corrected);
    }
  });

  it.each([
    ['a tick of the clock', 'a861978b', 'tick'],
    ['sleeps that take any time', '57f48281', 'sleeps'],
    ['a socket whose data was not scheduled', 'b60a7be9', 'otherBuffers'],
  ])('replays a schedule with %s', async (_, release, name) => {
    const { code, stderr } = await runCliHere(
      makeProject(),
      'replay',
      join(releasesFolder, release, `${name}.schedule.json`),
      '--',
      process.execPath,
      `${name}.mjs`,
    );
    expect([code, stderr]).toEqual([1, expect.stringContaining('The same failure, in the same order')]);
  });

  it('replays the failure of a cluster', async () => {
    const schedule = join(clusterRelease, 'counter.schedule.json');
    const { code, stderr } = await runCliHere(makeProject(), 'replay', schedule, '--start', 'node counter.mjs server', 'counter.mjs');
    // The stored run has the second connection, whose latency moves the later events.
    const sameUntilAbort = 'The same failure: Uncaught Error: counted twice. The run is the same for 3 events.';
    const expected = (await reconnectsAfterAbort()) ? 'The same failure, in the same order' : sameUntilAbort;
    expect([code, stderr]).toEqual([1, expect.stringContaining(expected)]);
  });

  it('replays the paths with data that release 7 took for names, also from a variation and without a failure', async () => {
    const [cwd, stored] = [makeProject(), join(clusterRelease, 'keys.schedule.json')];
    const replay = (...args: string[]) => runCliHere(cwd, 'replay', ...args, '--start', 'node counter.mjs server', 'keys.mjs');
    writeFileSync(join(cwd, 'old.schedule.json'), JSON.stringify({ ...readJson(stored), failure: null }));
    expect((await replay(stored, '--out', 'new.schedule.json')).stderr).toContain('The same failure, in the same order');
    expect(readJson(cwd, 'new.schedule.json')).toMatchObject({ version: 7, rules: { namesByShape: true } });
    expect((await replay('old.schedule.json')).stderr).toContain('All recorded events happened in their order');
  });

  it.each([
    ['keys', ['--start', 'node counter.mjs server', 'keys.mjs']],
    ['peers', ['--', process.execPath, 'peers.mjs']],
  ])('replays the schedule of version 4 of %s', async (name, command) => {
    const { code, stderr } = await runCliHere(makeProject(), 'replay', join(valuesRelease, `${name}.schedule.json`), ...command);
    expect([code, stderr]).toEqual([1, expect.stringContaining('The same failure, in the same order')]);
  });

  it('has its values, and the states of its instances', async () => {
    const cwd = makeProject();
    const why = await runCliHere(cwd, 'why', join(valuesRelease, 'values.ctrace'), 'total.mjs:8');
    expect(why.stdout).toMatch(/total was 42.*from price = 21/);
    const invariants = [{ name: 'stays', holds: (states: GlobalState) => states['Peer 2']?.role !== 'leader' }];
    const { trace } = loadTrace(join(valuesRelease, 'instances.ctrace'));
    expect(checkInvariants({ ...trace, invariants })).toMatchObject([{ result: 'violated' }]);
  });

  it('is read by the templates raft and fetch', async () => {
    const cwd = makeProject();
    for (const name of ['raft.log', 'fetch.sqlite']) cpSync(join(secondRelease, name), join(cwd, name));
    const { stdout } = await run(process.execPath, [join(programs, 'releases/templateData.mjs')], { cwd });
    expect(JSON.parse(stdout)).toEqual({
      raft: { currentTerm: 2, votedFor: 'a', values: ['in the snapshot', 'in the log'] },
      fetch: { bodies: ['1 first', '3 third'], counts: { ok: 2 }, done: [true, false, true] },
    });
  });
});
