// Forwards the signals that only this process has got to the program.
// The shell of groupWitness.ts tells which those are. Without `/bin/sh`, a signal to the group can reach the program twice.

import { setTimeout as sleep } from 'node:timers/promises';
import { isatty } from 'node:tty';
import { consoleSignals, readStat } from '../system/processes.ts';
import { GroupWitness } from './groupWitness.ts';

/** Signals that a terminal sends to its whole foreground group, which includes the program. */
const terminalSignals: readonly NodeJS.Signals[] = ['SIGINT', 'SIGQUIT', 'SIGHUP'];
/** Includes SIGUSR1, which would otherwise start the debugger in this process instead of the program. */
const programSignals: readonly NodeJS.Signals[] = [
  ...new Set([...terminalSignals, 'SIGTERM', 'SIGUSR1', 'SIGUSR2', 'SIGALRM', ...consoleSignals] as const),
];

/** `timeout` and service managers signal this process and the rest of its group in turn. Within this time, that is one signal. */
const sameSignalMs = 50;
/** A parent such as npm gets Ctrl+C too, and passes it on to this process. */
const sameKeyMs = 1000;

export interface SignalTarget {
  readonly pid?: number | undefined;
  kill(signal: NodeJS.Signals): boolean;
}

interface ForwardingOptions {
  /** Ends a program on Windows that does not share the console of this process. */
  readonly onConsoleSignal?: (() => unknown) | undefined;
  /**
   * Whether to forward a signal as soon as it is known that the group has not got it, without waiting for a later copy. That is right if
   * the signal ends the program, which must not run on meanwhile.
   */
  readonly isUrgent?: (signal: NodeJS.Signals) => boolean;
}

/** While it exists, the signals do not end this process. Each reaches the program once, whether it was sent to this process or to its group. */
export class SignalForwarding {
  readonly #program: SignalTarget;
  readonly #listeners: ReadonlyMap<NodeJS.Signals, () => void>;
  readonly #witness: GroupWitness;
  readonly #options: ForwardingOptions;
  /** The signals that the group has just got. */
  readonly #recent: NodeJS.Signals[] = [];
  /** The signals that this process has got, and that the group has not got so far. */
  readonly #undecided = new Set<{ readonly signal: NodeJS.Signals }>();
  #isMuted = false;
  /** `process.hrtime` of the last Ctrl+C in a console of Windows. */
  interruptedAt: bigint | null = null;

  /** @param program - a child process that has just been started in the group of this process */
  constructor(program: SignalTarget, options: ForwardingOptions = {}) {
    this.#options = options;
    this.#program = program;
    this.#listeners = new Map(programSignals.map((signal) => [signal, () => this.#onOwnSignal(signal)]));
    for (const [signal, listener] of this.#listeners) listen(signal, listener);
    this.#witness = new GroupWitness(programSignals, (signal) => this.#onGroupSignal(signal));
  }

  /** From now on, the signals are ignored. */
  mute(): void {
    this.#isMuted = true;
    this.#undecided.clear();
    this.#witness.stop();
  }

  /** From now on, the signals have their usual effect on this process. */
  stop(): void {
    this.mute();
    for (const [signal, listener] of this.#listeners) process.removeListener(signal, listener);
  }

  #onOwnSignal(signal: NodeJS.Signals): void {
    if (signal === 'SIGINT' && consoleSignals.includes(signal)) this.interruptedAt = process.hrtime.bigint();
    if (this.#isMuted) return;
    if (consoleSignals.includes(signal)) this.#options.onConsoleSignal?.();
    else if (hasLeftGroup(this.#program.pid)) this.#program.kill(signal);
    else if (this.#witness.isWatching) void this.#forwardUnlessInGroup(signal);
    else if (!mayBeFromTerminal(signal)) this.#program.kill(signal);
  }

  async #forwardUnlessInGroup(signal: NodeJS.Signals): Promise<void> {
    if (this.#recent.includes(signal)) return;
    const received = { signal };
    this.#undecided.add(received);
    if (this.#options.isUrgent?.(signal) !== true) await sleep(sameSignalMs);
    await this.#witness.catchUp();
    if (this.#undecided.delete(received)) this.#program.kill(signal);
  }

  #onGroupSignal(signal: NodeJS.Signals): void {
    for (const received of this.#undecided) if (received.signal === signal) this.#undecided.delete(received);
    this.#recent.push(signal);
    const forget = (): void => void this.#recent.splice(this.#recent.indexOf(signal), 1);
    // On a busy machine, the timer can be due before the event loop has delivered the signal that this process has got.
    setTimeout(() => setImmediate(forget), mayBeFromTerminal(signal) ? sameKeyMs : sameSignalMs).unref();
  }
}

function mayBeFromTerminal(signal: NodeJS.Signals): boolean {
  return terminalSignals.includes(signal) && isInForeground();
}

function listen(signal: NodeJS.Signals, listener: () => void): void {
  try {
    process.on(signal, listener);
  } catch {
    // The platform does not support this signal.
  }
}

/**
 * Whether this process is in the foreground group of a terminal. Ctrl+C is then sent to every process of the group, which includes the
 * program. On other platforms than Linux, assumes so if a standard stream is a terminal.
 */
function isInForeground(): boolean {
  const stat = process.platform === 'linux' ? readStat('self') : null;
  if (stat === null) return [0, 1, 2].some((descriptor) => isatty(descriptor));
  const [, , group, , terminal, foregroundGroup] = stat;
  return terminal !== '0' && group === foregroundGroup;
}

/** Whether a child process is now in another group, as `timeout` and `setsid` are. Only Linux shows that. */
function hasLeftGroup(pid: number | undefined): boolean {
  if (pid === undefined || process.platform !== 'linux') return false;
  const [group, ownGroup] = [readStat(pid)?.[2], readStat('self')?.[2]];
  // qemu reports 0 for the group of the process that it emulates.
  return group !== undefined && ownGroup !== '0' && group !== ownGroup;
}
