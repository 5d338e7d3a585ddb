// The process in the integrated terminal: runs the command line, ends it with the terminal, and keeps the terminal open afterwards.

import { spawn } from 'node:child_process';
import { renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Writable } from 'node:stream';
import { lifelineVariable } from '../../host/lifeline.ts';
import { findProcess } from '../../host/processes.ts';
import { isRunning } from '../../host/writers.ts';
import type { RunReport, TerminalRun } from './terminalRun.ts';

const run = JSON.parse(process.argv[2] ?? '{}') as TerminalRun;
const watchIntervalMs = 500;
/** File descriptor of the lifeline in the command line's process, after its three standard streams. */
const lifelineDescriptor = 3;
let isClosing = false;
let hasEnded = false;

function report(content: RunReport): void {
  if (run.report === null) return;
  writeFileSync(`${run.report}.part`, JSON.stringify(content));
  renameSync(`${run.report}.part`, run.report);
}

/** Writes nothing once the terminal is closing, because it may no longer exist. */
function print(text: string): void {
  if (!isClosing) process.stdout.write(text);
}

const child = spawn(process.execPath, [join(__dirname, 'cli.cjs'), ...run.args], {
  stdio: ['inherit', 'inherit', 'inherit', 'pipe'],
  env: { ...process.env, [lifelineVariable]: String(lifelineDescriptor) },
});
const lifeline = child.stdio[lifelineDescriptor] as Writable | null;
lifeline?.on('error', () => undefined);
const commandLine = child.pid ?? 0;
const terminal = { pid: process.pid, startTime: findProcess(process.pid)?.startTime ?? '' };
report({ terminal, commandLine, ended: null });

/** Closes the lifeline. The command line then ends all processes that it started, and packs the trace. */
function endRun(): void {
  lifeline?.destroy();
}

function close(): void {
  if (hasEnded) process.exit(0);
  isClosing = true;
  endRun();
}

// The terminal also sends these signals to the program, which decides whether it exits.
process.on('SIGINT', () => undefined);
process.on('SIGQUIT', () => undefined);
// Sent when the terminal is closed or the window reloads.
process.on('SIGHUP', close);
// Sent when the user stops the program. Its output stays visible.
process.on('SIGTERM', endRun);
process.stdout.on('error', () => undefined);
const watch = setInterval(() => {
  if (!isRunning(run.parentPid)) close();
}, watchIntervalMs);

child.on('exit', (code, signal) => {
  hasEnded = true;
  clearInterval(watch);
  report({ terminal, commandLine, ended: { code, signal } });
  if (isClosing || !process.stdin.isTTY) process.exit(0);
  print(`\r\n\u001b[2m${run.closingText.replace('{0}', signal ?? String(code ?? 0))}\u001b[22m`);
  process.stdin.setRawMode(true);
  process.stdin.once('data', close);
  process.stdin.once('end', close);
});
child.on('error', (error) => {
  print(`${error.message}\r\n`);
  report({ terminal, commandLine, ended: { code: 125, signal: null } });
});
