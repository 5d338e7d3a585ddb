// Runs for tests, in this process or on the command line. Their files, origins and processes are removed at the end.

import assert from 'node:assert/strict';
import { type ChildProcessWithoutNullStreams, type StdioOptions, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { after } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import tls from 'node:tls';
import { Engine } from '../../src/engine/engine.ts';
import { feed } from '../../src/feed.ts';
import { fetchAll, type Options } from '../../src/fetchAll.ts';
import type { Counts, Result } from '../../src/outcomes.ts';
import { type Settings, withDefaults } from '../../src/settings.ts';
import { decodeBatch } from '../../src/storage/batch.ts';
import { Batcher } from '../../src/storage/batcher.ts';
import { Store } from '../../src/storage/store.ts';
import { fromIterable, type Request } from '../../src/urls.ts';
import { createCertificate } from './certificate.ts';
import { echo, startOrigin } from './origin.ts';

const folder = mkdtempSync(join(tmpdir(), 'fetch-test-'));
const cleanups: (() => unknown)[] = [];
after(async () => {
  for (const cleanup of cleanups) await cleanup();
  rmSync(folder, { recursive: true, force: true });
});

export function temporaryFile(extension: string, content?: string | Buffer): string {
  const path = join(folder, randomUUID().slice(0, 8) + extension);
  if (content !== undefined) writeFileSync(path, content);
  return path;
}

// Otherwise, each run would parse all root certificates.
tls.setDefaultCACertificates([]);
export const trusted = createCertificate();
export const commandLine = [process.execPath, join(import.meta.dirname, '../../src/main.ts'), '--ca', temporaryFile('.pem', trusted.cert)];

export async function serve(respond = echo, certificate = trusted) {
  const origin = await startOrigin(certificate, respond);
  cleanups.push(origin.close);
  return origin;
}

export const urlsOf = ({ url }: { url: string }, count: number) => Array.from({ length: count }, (_, index) => `${url}/${index + 1}`);

const byPosition = (a: Result, b: Result) => a.line - b.line || (a.page?.number ?? 1) - (b.page?.number ?? 1);
export const readResults = (out: string): Result[] => [...Store.readBatches(out)].flat().sort(byPosition);

export async function fetchUrls(urls: Iterable<string | Request>, { out = temporaryFile('.db'), ...options }: Partial<Options> = {}) {
  const status = await fetchAll(fromIterable(urls), { out, ca: trusted.cert, backoffMs: 5, ...options });
  return { ...status, out, results: readResults(out) };
}

/** For tests of the engine. It saves the start of a writer thread, which takes longer than most of them. */
export async function fetchInMemory(urls: Iterable<string | Request>, chosen: Partial<Settings> = {}) {
  const settings = withDefaults({ ca: trusted.cert, backoffMs: 5, ...chosen });
  const results: Result[] = [];
  const failed = Promise.withResolvers<never>();
  const batcher = new Batcher(async (batch) => void results.push(...decodeBatch(batch)), failed.reject);
  const engine = new Engine(settings, batcher);
  const feeding = feed(fromIterable(urls).ranges, engine, batcher, settings.maxSetAside, failed.reject);
  await Promise.race([feeding, failed.promise]).finally(() => engine.close());
  await batcher.flush();
  const counts: Counts = {};
  for (const { outcome } of results) counts[outcome] = (counts[outcome] ?? 0) + 1;
  return { counts, results: results.sort(byPosition) };
}

const stdio: StdioOptions = ['pipe', 'pipe', 'pipe', 'ipc'];

export function startProcess([command, ...args]: readonly string[], env = {}) {
  const child = spawn(command, args, { cwd: folder, env: { ...process.env, ...env }, stdio }) as ChildProcessWithoutNullStreams;
  const ended = Promise.all([once(child, 'exit'), text(child.stdout), text(child.stderr)]);
  const exited = ended.then(([[code], stdout, stderr]) => ({ code, stdout, stderr }));
  function stop(how: NodeJS.Signals | 'shutdown') {
    if (how === 'shutdown') child.send(how);
    else child.kill(how);
    return exited;
  }
  cleanups.push(() => stop('SIGKILL'));
  return { child, exited, stop };
}

export const startCommand = (...args: string[]) => startProcess([...commandLine, ...args]);

/** An origin, a new file for the results, and the arguments that fetch its paths from /1 to `count`. */
export async function planRun(count: number, respond = echo, ...options: string[]) {
  const [origin, out] = [await serve(respond), temporaryFile('.db')];
  return { origin, out, args: ['fetch', `${origin.url}/{1..${count}}`, '--out', out, ...options] };
}

/** For URLs that end with their line number, and were answered by `echo`. Takes results, or the file that has them. */
export function assertEachOnce(stored: readonly Result[] | string, count: number): void {
  const results = typeof stored === 'string' ? readResults(stored) : stored;
  const wrong = results.find(({ line, body }, index) => line !== index + 1 || String(body) !== `/${line}`);
  assert.deepEqual({ count: results.length, wrong }, { count, wrong: undefined });
}

/** The same for URLs that were answered by `paged`. */
export function assertEachPageOnce(out: string, count: number, pages: number): void {
  const results = readResults(out);
  const bodyAt = (index: number) => `/${Math.floor(index / pages) + 1}${index % pages === 0 ? '' : `?page=${(index % pages) + 1}`}`;
  const wrong = results.find(({ body }, index) => String(body) !== bodyAt(index));
  assert.deepEqual({ count: results.length, wrong }, { count: count * pages, wrong: undefined });
}

export async function until(isTrue: () => boolean | Promise<boolean>): Promise<void> {
  while (!(await isTrue())) await sleep(5, undefined, { ref: false });
}
