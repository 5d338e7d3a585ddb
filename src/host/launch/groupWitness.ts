// Finds out which signals were sent to the whole process group of this process, with a small shell that is in the same group.
// A signal handler can't see how its signal was addressed, but the shell gets only those that were sent to the group.

import { type ChildProcess, spawn } from 'node:child_process';
import { hasProcessGroups } from '../system/processes.ts';

const shell = '/bin/sh';
/** The answer to a line of input. The shell runs its pending traps before it answers. */
const answer = '.';
/** After this time, the shell is taken to be stopped. */
const maxAnswerMs = 5000;

/** A trap also interrupts `read`, which then fails as it does at the end of the input. */
function scriptFor(signals: readonly NodeJS.Signals[]): string {
  const traps = signals.map((signal) => `trap 'trapped=1; echo ${signal}' ${signal.slice('SIG'.length)}; `).join('');
  return `${traps}while :; do if read -r line; then echo ${answer}; elif [ -z "$trapped" ]; then exit; else trapped=; fi; done`;
}

/** Without a POSIX shell, as on Windows, it reports nothing. The shell ends with this process, also if that is killed. */
export class GroupWitness {
  readonly #signals: readonly NodeJS.Signals[];
  readonly #onSignal: (signal: NodeJS.Signals) => void;
  /** One for each line that the shell has not answered. */
  readonly #waiting: (() => void)[] = [];
  #shell: ChildProcess | null = null;

  constructor(signals: readonly NodeJS.Signals[], onSignal: (signal: NodeJS.Signals) => void) {
    this.#signals = signals;
    this.#onSignal = onSignal;
    if (hasProcessGroups) this.#start();
  }

  get isWatching(): boolean {
    return this.#shell !== null;
  }

  /** Resolves when all signals that the group has got so far have been reported. */
  catchUp(): Promise<void> {
    return new Promise((done) => {
      if (this.#shell === null) return done();
      this.#waiting.push(done);
      this.#shell.stdin!.write('\n');
      setTimeout(done, maxAnswerMs).unref();
    });
  }

  stop(): void {
    this.#shell?.kill('SIGKILL');
    this.#forgetShell();
  }

  #start(): void {
    try {
      const child = spawn(shell, ['-c', scriptFor(this.#signals)], { cwd: '/', env: {}, stdio: ['pipe', 'pipe', 'ignore'] });
      child.on('error', () => {});
      if (child.pid !== undefined) this.#watch(child);
    } catch {
      // The system refuses another process.
    }
  }

  #watch(child: ChildProcess): void {
    this.#shell = child;
    child.stdin!.on('error', () => {});
    // Each line is one short write, so a chunk consists of whole lines.
    child.stdout!.setEncoding('latin1').on('data', (text: string) => {
      for (const line of text.split('\n')) this.#read(line);
    });
    child.once('exit', (_code, signal) => {
      if (this.#shell !== child) return;
      // It was killed before it had set its traps.
      const isEarly = signal !== null && this.#signals.includes(signal);
      if (isEarly) this.#onSignal(signal);
      this.#forgetShell();
      if (isEarly) this.#start();
    });
  }

  #read(line: string): void {
    if (line === answer) this.#waiting.shift()?.();
    else if (line !== '') this.#onSignal(line as NodeJS.Signals);
  }

  #forgetShell(): void {
    this.#shell = null;
    for (const done of this.#waiting.splice(0)) done();
  }
}
