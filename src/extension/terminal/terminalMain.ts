// The process in the integrated terminal: runs the command line, ends it with the terminal, and keeps the terminal open afterwards.

import { spawn } from 'node:child_process';
import { existsSync, fstatSync, futimesSync, readFileSync, writeSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Writable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { lifelineVariable } from '../../host/launch/lifeline.ts';
import { isRunning } from '../../host/runFolder/writers.ts';
import { replaceText } from '../../host/system/fileEntries.ts';
import { valueOrNull } from '../../host/valueOrNull.ts';
import { removeOwn } from '../../ownFiles/ownFiles.ts';
import type { RunReport, TerminalRun } from './terminalRun.ts';

const resetColors = '\u001b[0m';
const run = JSON.parse(process.argv[2] ?? '{}') as TerminalRun;
const watchIntervalMs = 100;
const pollMs = 50;
/** The analysis of a long run takes a while. The closing text waits for the findings only this long. */
const findingsWaitMs = 3000;
/** File descriptor of the lifeline in the command line's process, after its three standard streams. */
const lifelineDescriptor = 3;
let isClosing = false;
let hasEnded = false;

function report(ended: RunReport['ended']): void {
  if (run.report === null) return;
  const content: RunReport = { terminal: process.pid, commandLine, hasOutput: hasOutput(), ended };
  replaceText(run.report, JSON.stringify(content));
}

/** Writes nothing once the terminal is closing, because it may no longer exist. */
function print(text: string): void {
  if (!isClosing) process.stdout.write(text);
}

/** The marks of shell integration make VS Code pass the output between them to the extension. */
function markCommand(...marks: readonly string[]): void {
  if (run.report === null || isClosing || !process.stdout.isTTY) return;
  valueOrNull(() => writeSync(process.stdout.fd, marks.map((mark) => `\u001b]633;${mark}\u0007`).join('')));
}

markCommand('A', 'B', 'C');
const hasOutput = run.report === null ? () => true : watchOutput(process.stdout.fd);
const child = spawn(process.execPath, [join(__dirname, 'cli.cjs'), ...run.args], {
  stdio: ['inherit', 'inherit', 'inherit', 'pipe'],
  env: { ...process.env, [lifelineVariable]: String(lifelineDescriptor) },
});
const lifeline = child.stdio[lifelineDescriptor] as Writable | null;
lifeline?.on('error', () => undefined);
const commandLine = child.pid ?? 0;

report(null);
const outputPoll = setInterval(() => {
  if (!hasOutput()) return;
  clearInterval(outputPoll);
  report(null);
}, pollMs);

/** Closes the lifeline. The command line then ends all processes that it started, and packs the trace. */
function endRun(): void {
  lifeline?.destroy();
}

/** Resolves to an empty text if there are no findings. */
async function takeFindings(file: string): Promise<string> {
  while (!existsSync(file) && isRunning(run.parentPid)) await sleep(pollMs);
  const text = existsSync(file) ? readFileSync(file, 'utf8') : '';
  removeOwn(dirname(file));
  return text;
}

async function printEnd(closingText: string): Promise<void> {
  let isPrinted = false;
  const late = setTimeout(() => {
    isPrinted = true;
    print(closingText);
  }, findingsWaitMs);
  const findings = run.findings === null ? '' : await takeFindings(run.findings);
  clearTimeout(late);
  if (findings !== '' || !isPrinted) print(findings + closingText);
}

function isStopped(): boolean {
  return run.stop !== null && existsSync(run.stop);
}

function close(): void {
  if (hasEnded) process.exit(0);
  isClosing = true;
  endRun();
}

// The terminal also sends these signals to the program, which decides whether it exits.
process.on('SIGINT', () => undefined);
process.on('SIGQUIT', () => undefined);
process.on('SIGBREAK', () => undefined);
// Sent when the terminal is closed or the window reloads.
process.on('SIGHUP', close);

process.on('SIGTERM', endRun);
process.stdout.on('error', () => undefined);
const watch = setInterval(() => {
  if (!isRunning(run.parentPid)) close();
  else if (isStopped()) endRun();
}, watchIntervalMs);

child.on('exit', (code, signal) => {
  hasEnded = true;
  clearInterval(watch);
  clearInterval(outputPoll);
  report({ code, signal });
  markCommand('D');
  if (isClosing || !process.stdin.isTTY) process.exit(0);
  const closingText = (isStopped() && run.stoppedText) || run.closingText.replace('{0}', signal ?? String(code ?? 0));
  // A terminal can be narrow for a moment when it is first shown. That cuts off the line of the cursor, and only wraps the others.
  void printEnd(`\r\n\u001b[2m${closingText}\u001b[22m\r\n`);
  process.stdin.setRawMode(true);
  process.stdin.once('data', close);
  process.stdin.once('end', close);
});
child.on('error', (error) => {
  print(`${error.message}\r\n`);
  clearInterval(outputPoll);
  report({ code: 125, signal: null });
});

/**
 * Returns a function that checks whether any process has written to the terminal since this call. It uses the modification time of the
 * device. Where writing does not change that time, as on Windows, the function always returns true.
 */
function watchOutput(descriptor: number): () => boolean {
  const hasOutput = (): boolean => fstatSync(descriptor).mtimeMs !== 0;
  try {
    futimesSync(descriptor, 0, 0);
    writeSync(descriptor, resetColors);
    if (!hasOutput()) return () => true;
    futimesSync(descriptor, 0, 0);
  } catch {
    return () => true;
  }
  // It throws once the terminal is closed.
  return () => valueOrNull(hasOutput) ?? false;
}
