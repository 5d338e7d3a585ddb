// Starts a program to attach to, and checks that `attach` leaves it alone.

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { makeFolder, type Running, start } from '../../unit/cli/commandLine.ts';
import { runCliHere } from './runCliHere.ts';

export async function startProgram(options = ['--inspect-port=0'], node = process.execPath): Promise<Running> {
  const program = start(makeFolder(), node, [...options, join(import.meta.dirname, '../../programs/attached.mjs')]);
  await program.output('ready');
  return program;
}

export async function expectRefusal({ child }: Running, reason: string): Promise<void> {
  const folder = makeFolder();
  const result = await runCliHere(folder, 'attach', '--out', 'run.ctrace', String(child.pid));
  expect(result).toMatchObject({ code: 125, stderr: expect.stringContaining(reason) });
  expect([child.exitCode, child.signalCode, readdirSync(folder)]).toEqual([null, null, []]);
}
