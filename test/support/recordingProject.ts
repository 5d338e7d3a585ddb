// The temporary project in which stored traces are recorded, so that they have no paths or names of this machine.

import { cpSync, mkdtempSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describeMachine } from '../../src/host/system/machine.ts';
import { packRun } from '../../src/host/traces/packRun.ts';
import { readRecordedRun } from '../../src/host/traces/readRecordedRun.ts';
import { programs, root } from '../e2e/support/runs.ts';
import { copyNode } from './nodes.ts';
import { storedProject } from './storedRuleTraces.ts';

/** Has a folder for each file in test/unit/recorded. */
export const storedRunsFolder: string = join(root, 'test/fixtures/recorded');

/** Has all that a trace can name: the programs, Node.js and the tracer. Its path is as long as the stored one, which replaces it in place. */
export function makeProject(): string {
  const randomLetters = 6;
  const project = mkdtempSync(`${realpathSync('/tmp')}/`.padEnd(storedProject.length - randomLetters, 'r'));
  if (project.length !== storedProject.length) throw new Error(`${project}: expected a path of ${storedProject.length} characters`);
  for (const part of ['rules', 'locks']) cpSync(join(programs, part), join(project, part), { recursive: true });
  cpSync(join(root, 'dist'), join(project, 'tracer'), { recursive: true });
  copyNode(process.execPath, join(project, 'bin/node'));
  writeFileSync(join(project, 'package.json'), '{ "type": "module" }');
  return project;
}

export function withStoredPaths(path: string, project: string): Buffer {
  const { manifest, threads, damage } = readRecordedRun(path);
  const replace = (bytes: Uint8Array): Buffer =>
    Buffer.from(Buffer.from(bytes).toString('latin1').replaceAll(project, storedProject), 'latin1');
  const run = {
    manifest: JSON.parse(JSON.stringify(manifest).replaceAll(project, storedProject)),
    threads: threads.map((thread) => ({
      ...thread,
      frames: thread.frames.map((frame) => ({ ...frame, payload: replace(frame.payload) })),
    })),
    damage,
  };
  return Buffer.concat([...packRun(run)]);
}

export function requestIn(project: string, cwd: string) {
  const { instance: _, ...machine } = describeMachine();
  return {
    node: join(project, 'bin/node'),
    preload: join(project, 'tracer/preload.cjs'),
    environment: { PATH: `${project}/bin:/usr/bin:/bin`, HOME: project, TMPDIR: cwd },
    machine: { ...machine, hostname: 'example' },
  };
}
