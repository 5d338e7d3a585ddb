// The stored traces and results of searches in test/fixtures/editor. recordStored.ts writes them.

import { randomUUID } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { packRun } from '../../../src/host/traces/packRun.ts';
import { readRecordedRun } from '../../../src/host/traces/readRecordedRun.ts';

export const storedFolder: string = join(import.meta.dirname, '../../fixtures/editor');

/** The folder of the programs, according to the stored files. */
export const storedProject: string = '/home/user/project'.padEnd(48, '_');

/** The folder in the project in which each search has run, and its arguments after those that the editor passes to all searches. */
export const searches = {
  race: {
    cwd: 'bank',
    args: ['--runs', '10', '--seed', '0', '--', 'node', '--test-name-pattern=^adds two deposits$', './bank.test.js'],
  },
  fixedRace: {
    cwd: 'bank',
    args: ['--runs', '10', '--seed', '0', '--', 'node', '--test-name-pattern=^adds two deposits$', './bank.test.js'],
  },
  takeover: {
    cwd: 'takeover',
    args: [
      ...['--runs', '10', '--seed', '0', '--faults', 'pause', '--expect', 'at most one role=leader'],
      ...['--start', 'node takeover.cjs 0', '--start', 'node takeover.cjs 1'],
    ],
  },
} as const;

/** Returns an unused path that is as long as {@link storedProject}, so that one can replace the other in the records of a trace. */
export function newProjectPath(): string {
  const parent = [tmpdir(), '/tmp'].map((path) => realpathSync(path)).find((path) => /^[\w/.-]{1,36}$/.test(path))!;
  return join(parent, `w${randomUUID()}`).padEnd(storedProject.length, '_').slice(0, storedProject.length);
}

/**
 * Copies a trace or a text file, and replaces the folder `from` in it by `to`.
 * A trace also loses the identity of its machine, and its manifest gets `changes`.
 */
export function copyRelocated(source: string, target: string, from: string, to: string, changes: object = {}): void {
  const replace = (bytes: Uint8Array): Buffer =>
    Buffer.from(Buffer.from(bytes).toString('latin1').replaceAll(from, Buffer.from(to).toString('latin1')), 'latin1');
  mkdirSync(dirname(target), { recursive: true });
  if (!source.endsWith('.ctrace')) return void writeFileSync(target, replace(readFileSync(source)));
  const { manifest, threads, damage } = readRecordedRun(source);
  const text = JSON.stringify(manifest, (key, value) => (key === 'hostname' || key === 'instance' ? 'example' : value));
  const moved = threads.map((thread) => ({
    ...thread,
    frames: thread.frames.map((frame) => ({ ...frame, payload: replace(frame.payload) })),
  }));
  writeFileSync(
    target,
    Buffer.concat([
      ...packRun({
        manifest: { ...JSON.parse(text.replaceAll(from, () => JSON.stringify(to).slice(1, -1))), ...changes },
        threads: moved,
        damage,
      }),
    ]),
  );
}

/** Puts a stored trace into the list of runs, as if it had been recorded in `project`. Returns its path. */
export function addStoredRun(project: string, name: string, changes: object = {}): string {
  const path = join(project, '.trace-concurrency', `2026-01-02T03-04-05-${name}.ctrace`);
  copyRelocated(join(storedFolder, `${name}.ctrace`), path, storedProject, project, changes);
  return path;
}

/** Puts the files of a stored search into the traces folder of `project`. Returns its report. */
export function addStoredSearch(project: string, name: keyof typeof searches): object {
  const traces = join(project, '.trace-concurrency');
  for (const file of readdirSync(join(storedFolder, name)))
    copyRelocated(join(storedFolder, name, file), join(traces, file), storedProject, project);
  return JSON.parse(readFileSync(join(traces, 'report.json'), 'utf8'));
}
