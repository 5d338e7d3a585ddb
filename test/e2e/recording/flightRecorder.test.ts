// The flight recorder: triggers save traces of a server, with the launcher and with `register`.

import { chmodSync, existsSync, linkSync, mkdirSync, readdirSync, readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { prepareRun } from '../../../src/host/launch/prepareRun.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { launchVariable } from '../../../src/model/contract/launch.ts';
import { codeOf, type SpanKind, spanKinds } from '../../../src/model/vocabulary.ts';
import { describeSpan } from '../../../src/viewmodel/detail/describeSpan.ts';
import { findMatches } from '../../../src/viewmodel/search/findMatches.ts';
import { parseQuery, type Query } from '../../../src/viewmodel/search/parseQuery.ts';
import { isTimed } from '../../support/anySpeed.ts';
import { nodes } from '../../support/nodes.ts';
import { onlyThorough } from '../../support/thorough.ts';
import { commandLine, makeFolder, type Running, start, startCli, traces } from '../../unit/cli/commandLine.ts';
import { childOf, expireStart, files, register, request, savedOn, startRegistered, waitUntil } from '../support/flightServer.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { programs } from '../support/runs.ts';

const preload = join(dirname(commandLine), 'preload.cjs');
const traceId = '4bf92f3577b34da6a3ce929d0e0e4736';

describe('a program under register', () => {
  it('saves a trace with its trigger for a slow request, a stall, an error and the signal, and continues', async () => {
    // The stall is the first turn of the event loop. On a busy machine, any turn before it could last long enough to be the trigger.
    // No callback follows it, not even the timer with which the server checks its connections.
    // The first output loads the streams, which would be a second stall if it happened in a callback.
    const cwd = makeFolder({ ...files, 'stalling.cjs': "console.log('starting', 1); setImmediate(require('./server.cjs').block);" });
    const server = startRegistered(cwd, '--save-on slow-request=250ms,stall=300ms,error,signal', ['stalling.cjs']);
    await server.output('port');
    const stall = await savedOn(cwd, 'stall');
    void request(server, '/hang');
    await request(server, '/slow', { traceparent: `00-${traceId}-00f067aa0ba902b7-01`, tracestate: 'vendor=secret' });
    await request(server, '/reject');
    const [slow, error] = await Promise.all(['slow-request', 'error'].map((kind) => savedOn(cwd, kind)));
    expect(slow.header).toMatchObject({ ended: null, gaps: [], trigger: { kind: 'slow-request', detail: 'GET /slow' } });
    const index = new TraceIndex(slow);
    const [found] = findMatches(index, parseQuery(traceId) as Query).flatMap(({ items }) => [...items]);
    expect(describeSpan(index, found).facts).toContainEqual({ name: 'trace id', value: [{ text: traceId }] });
    expect(slow.strings.join()).not.toMatch(/secret|00f067aa0ba902b7/);
    expect(error.header.trigger).toMatchObject({ detail: expect.stringContaining('RangeError: no stock') });
    const findings = collectFindings(stall).filter((finding) => finding.location?.line === 4 || !isTimed(finding.rule));
    expect(findings.map(({ rule, location }) => `${rule} ${location?.line}`).join()).toBe('event-loop-blocked 4');
    expect((await runCliHere(cwd, 'find', traceId)).stdout).toMatch(/on-slow-request\.ctrace: GET \/slow, HTTP 200, /);
    server.child.kill('SIGURG');
    await savedOn(cwd, 'signal');
    expect(await request(server, '/')).toMatchObject({ status: 200 });
  });

  it('reports a request that is older than the ring with its whole duration, and no wait of top-level code', async () => {
    const cwd = makeFolder(files);
    const server = startRegistered(cwd, '--keep 1s');
    void request(server, '/hang');
    await expireStart(cwd, server);
    server.child.kill('SIGTERM');
    const trace = await savedOn(cwd, 'exit');
    const findings = collectFindings(trace).filter(({ rule }) => rule === 'never-settled');
    expect(findings).toMatchObject([{ id: 'openRequest GET /hang', location: null }]);
    const timeOf = (kind: SpanKind, time: 'startNs' | 'endNs'): number =>
      trace.spans[time].at(Array.from(trace.spans.kind).indexOf(codeOf(spanKinds, kind)));
    expect(timeOf('request', 'startNs')).toBeLessThan(timeOf('gap', 'endNs'));
  });

  it.each([...onlyThorough('full'), 'watch'])(
    'saves a trace with the line of a request that an idle server never answers, at level %s',
    async (level) => {
      const cwd = makeFolder(files);
      const server = startRegistered(cwd, `--level ${level} --keep 9s --save-on slow-request=2s`);
      await request(server, '/');
      void request(server, '/hang');
      const trace = await savedOn(cwd, 'slow-request');
      expect(trace.header.trigger).toMatchObject({ detail: 'GET /hang', isOpen: true });
      const findings = collectFindings(trace).filter(({ rule }) => rule === 'never-settled');
      expect(findings).toMatchObject([{ id: 'openRequest GET /hang', location: { line: 10 } }]);
    },
  );

  it.each(['full', ...onlyThorough('watch')])(
    'reports only requests without a response, and no line of another one, at level %s',
    async (level) => {
      const cwd = makeFolder({});
      const server = startRegistered(cwd, `--level ${level}`, ['--expose-gc', join(programs, 'levels/openRequests.mjs')]);
      expect(await server.output('ready')).toContain('ready true');
      expect(await runCliHere(cwd, 'save', String(server.child.pid))).toMatchObject({ stderr: '', code: 0 });
      const findings = collectFindings(await savedOn(cwd, 'command')).filter(({ rule }) => rule === 'never-settled');
      expect(findings).toMatchObject([
        { id: 'openRequest GET /delegated', name: 'upload' },
        { id: 'openRequest POST /upload' },
        { id: 'openRequest GET /poll', location: null },
      ]);
    },
  );

  it.each(nodes)(
    'saves one trace with its worker and child if it fails, in Node $version, also with the contract of another run',
    async ({ path }) => {
      const cwd = makeFolder(files);
      const other = prepareRun(makeFolder(), { command: ['node'], cwd, environment: process.env, level: 'full', preload });
      const env = { ...process.env, [launchVariable]: JSON.stringify(other.contract) };
      expect(await start(cwd, path, ['--require', register, 'family.cjs', '3'], env).ended).toMatchObject({
        stdout: '1 0\n',
        stderr: '',
        code: 3,
      });
      const { header, strings } = await savedOn(cwd, 'exit');
      expect(header).toMatchObject({ ended: { code: 3 }, trigger: { kind: 'exit' }, gaps: [] });
      expect(strings).toEqual(expect.arrayContaining(['inWorker', 'inChild']));
    },
  );

  it('has its trace saved by the next start, or by "save", if it was killed together with its helper', async () => {
    const cwd = makeFolder(files);
    const server = startRegistered(cwd, '');
    await request(server, '/first');
    process.kill(childOf(server), 'SIGKILL');
    server.child.kill('SIGKILL');
    await server.ended;
    const folder = join(cwd, '.trace-concurrency', traces(cwd)[0]);
    utimesSync(join(folder, 'heartbeat'), 0, 0);
    await runCliHere(cwd, 'save', folder, '-o', 'saved.ctrace');
    await startRegistered(cwd, '', ['child.cjs']).ended;
    for (const { header, strings } of [loadTrace(join(cwd, 'saved.ctrace')).trace, await savedOn(cwd, 'exit')]) {
      expect(header.ended).toEqual({ code: null, signal: 'unknown' });
      expect(strings).toContain('GET /first');
    }
    await waitUntil(() => !existsSync(folder));
  });

  it.each([
    ['--save-on stall', '--save-on: expected stall=DURATION, found "stall"'],
    ['--kep 3s', 'TRACE_CONCURRENCY_OPTIONS: unknown option --kep; did you mean --keep?'],
    ['--traces "child.cjs/a b"', 'child.cjs/a b: part of the path is not a folder (ENOTDIR); choose another folder with --traces'],
  ])('runs without recording after one line about %s', async (options, text) => {
    const cwd = makeFolder(files);
    const { stdout, stderr } = await startRegistered(cwd, options, ['-p', 'typeof __tc$ + Object.keys(require.cache)']).ended;
    expect([stdout, stderr.split('\n'), readdirSync(cwd).length]).toEqual(['undefined\n', [expect.stringContaining(text), ''], 3]);
  });

  it.runIf(process.platform !== 'win32')(
    'caches the code of register, the tracer and the transformer, reuses it, and leaves nothing behind if it succeeds',
    async () => {
      const cwd = makeFolder(files);
      const cache = join(cwd, 'trace-concurrency');
      const listEntriesAfterStart = async (): Promise<readonly number[]> => {
        await start(cwd, process.execPath, ['--require', register, 'child.cjs'], { ...process.env, XDG_CACHE_HOME: cwd }).ended;
        return readdirSync(cache).flatMap((name) => (name.endsWith('.code') ? statSync(join(cache, name)).ino : []));
      };
      const entries = await listEntriesAfterStart();
      expect([entries.length, await listEntriesAfterStart()]).toEqual([3, entries]);
      await waitUntil(() => traces(cwd).length === 0);
    },
  );

  it.runIf(process.platform === 'linux').each([
    [{ XDG_CACHE_HOME: '/proc/none' }, 'object\n'],
    [{ TRACE_CONCURRENCY_OPTIONS: '--traces /proc/none/traces' }, 'undefined\n'],
  ])('starts with %j, where no folder can be created', async (variables, stdout) => {
    const args = ['--require', register, '-p', 'typeof __tc$'];
    expect(await start(makeFolder(), process.execPath, args, { ...process.env, ...variables }).ended).toMatchObject({ stdout, code: 0 });
  });
});

describe.runIf(process.getuid?.() === 0)('a program under register that changes from root to another user', () => {
  function startAsRoot(options: string, prepare = (_traces: string): void => {}): { readonly cwd: string; readonly server: Running } {
    const cwd = makeFolder(files);
    chmodSync(cwd, 0o755);
    prepare(join(cwd, '.trace-concurrency'));
    return { cwd, server: startRegistered(cwd, options, ['server.cjs', 'daemon']) };
  }

  it('continues in new files, saves traces that only root can read, and leaves no folder', async () => {
    const { cwd, server } = startAsRoot('--keep 2s --save-on error,signal');
    await request(server, '/');
    const ring = join(cwd, '.trace-concurrency', traces(cwd)[0]);
    await waitUntil(async () => (await request(server, '/')) && !readdirSync(ring).some((name) => /^[1-9]\d*-\d+-0\.segment$/.test(name)));
    await request(server, '/reject');
    expect((await savedOn(cwd, 'error')).strings).toContain('GET /reject');
    server.child.kill('SIGURG');
    await savedOn(cwd, 'signal');
    server.child.kill('SIGKILL');
    expect((await server.ended).stderr).toBe('');
    await waitUntil(() => traces(cwd).every((name) => name.endsWith('.ctrace')));
    for (const name of traces(cwd)) expect(statSync(join(cwd, '.trace-concurrency', name))).toMatchObject({ uid: 0, mode: 0o100600 });
  });

  it('does not append the samples of a stall to a hard link in its folder', async () => {
    const { cwd, server } = startAsRoot('');
    await request(server, '/');
    const [victim, samples] = [join(cwd, 'victim'), join(cwd, '.trace-concurrency', traces(cwd)[0], `${server.child.pid}.stall`)];
    writeFileSync(victim, '');
    chmodSync(victim, 0o666);
    // On a slow machine, the first request is a stall too. Its file is removed when it has ended.
    await waitUntil(() => !existsSync(samples));
    linkSync(victim, samples);
    void request(server, '/spin');
    // The tracer removes the link before it creates its own file.
    await waitUntil(() => (statSync(samples, { throwIfNoEntry: false })?.size ?? 0) > 0);
    server.child.kill('SIGKILL');
    expect(readFileSync(victim, 'utf8')).toBe('');
  });

  it.each([
    ['700', /^trace-concurrency: After process\.setuid, .* can't enter .*chmod o\+x.*\n$/],
    ['775', /^trace-concurrency: After process\.setuid, .* other users can write .*chmod go-w.*\n$/],
  ])('keeps its folder and says why, if the folder of traces has mode %s', async (mode, line) => {
    const { cwd, server } = startAsRoot('', (folder) => {
      mkdirSync(folder);
      chmodSync(folder, mode);
    });
    await request(server, '/');
    expect(statSync(join(cwd, '.trace-concurrency', traces(cwd)[0])).uid).toBe(0);
    await request(server, '/exit');
    expect((await server.ended).stderr).toMatch(line);
  });
});

describe('a program under "run --save-on"', () => {
  it('saves one trace for repeated triggers, one for "save PID", and the whole ring at its end', async () => {
    const cwd = makeFolder(files);
    const launcher = startCli(cwd, 'run', '--save-on', 'slow-request=250ms,exit', '--out', '.trace-concurrency/last.ctrace', 'server.cjs');
    await request(launcher, '/slow');
    await savedOn(cwd, 'slow-request');
    await request(launcher, '/slow');
    await runCliHere(cwd, 'save', String(childOf(launcher)));
    expect((await savedOn(cwd, 'command')).header.ended).toBeNull();
    await request(launcher, '/exit');
    expect((await launcher.ended).stderr.match(/Saved because GET \/slow took/g)).toHaveLength(1);
    expect(loadTrace(join(cwd, '.trace-concurrency/last.ctrace')).trace.header.trigger?.kind).toBe('exit');
  });
});

it('the npm package has a command that a shell can start, and exports register', () => {
  expect(readFileSync(commandLine, 'utf8').split('\n', 1)).toEqual(['#!/usr/bin/env node']);
  expect(createRequire(import.meta.url).resolve('trace-concurrency/register')).toMatch(/dist.register\.cjs$/);
});
