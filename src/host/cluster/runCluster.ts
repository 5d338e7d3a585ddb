// The life of a cluster: starts its commands and then its client, follows the user's requests, and ends all of them together.

import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster, NodeAction } from '../../model/contract/cluster.ts';
import type { Ending } from '../system/endings.ts';
import { GracePeriod, graceMs } from '../system/gracePeriod.ts';
import { consoleSignals } from '../system/processes.ts';
import { createClientGate } from './clientStart.ts';
import type { ClusterOutput } from './clusterOutput.ts';
import { nameCommands } from './nameCommands.ts';
import { takeNodeActions } from './nodeRequests.ts';
import { OwnNames } from './ownNames.ts';
import { type CommandPlace, StartedCommand } from './startedCommand.ts';

export interface ClusterOptions extends CommandPlace {
  /** By the position of a command. */
  environmentOf(start: number, restarts: number): NodeJS.ProcessEnv;
  /** Null without a client. */
  readonly startClient: (() => Promise<Client>) | null;
  readonly output: ClusterOutput;
}

interface Client {
  readonly ended: Promise<Ending>;
  kill(signal: NodeJS.Signals): void;
}

const pollMs = 100;
const stopSignals: readonly NodeJS.Signals[] = [...new Set(['SIGINT', 'SIGTERM', 'SIGHUP', ...consoleSignals] as const)];

/** While it exists, signals end the cluster instead of this process. */
export class RunningCluster {
  /** Resolves to the ending of the client, else to the signal that stopped the run, else to the first failure. Never rejects. */
  readonly ended: Promise<Ending>;
  /** Called once, before the commands that still run are ended. */
  onStop: () => void = () => undefined;
  readonly #commands: readonly StartedCommand[];
  readonly #options: ClusterOptions;
  /** By command: its name in the output. */
  readonly #names: string[];
  readonly #ownNames: OwnNames;
  readonly #havePrinted = new Set<number>();
  #client: Client | null = null;
  #signal: NodeJS.Signals | null = null;
  #failure: Ending | null = null;
  #wake: () => void = () => undefined;
  readonly #onSignal = (signal: NodeJS.Signals): void => {
    // A second Ctrl+C does not wait.
    if (this.#signal === signal && signal === 'SIGINT') for (const command of this.#commands) void command.end('SIGKILL');
    this.#signal ??= signal;
    this.#wake();
  };

  constructor({ starts }: Cluster, options: ClusterOptions) {
    this.#options = options;
    this.#names = [...nameCommands(starts, options.cwd)];
    this.#ownNames = new OwnNames(options.folder, [...this.#names], starts);
    this.#commands = starts.map(
      (line, start) =>
        new StartedCommand(line, options, (restarts) => options.environmentOf(start, restarts), {
          onLines: (lines, stream) => this.#say(start, lines, stream),
          backlog: (stream) => options.output.backlog(stream),
          onEnd: (ended, isRequested) => this.#noteEnd(start, ended, isRequested),
        }),
    );
    for (const signal of stopSignals) process.on(signal, this.#onSignal);
    for (const command of this.#commands) command.start();
    this.ended = this.#run();
    void options.output.closed?.then(() => this.stop());
  }

  /** Of any process that still runs; null if there is none. */
  get pid(): number | null {
    return this.#commands.find(({ pid }) => pid !== null)?.pid ?? null;
  }

  /** Ends the client and all commands. */
  async stop(signal: NodeJS.Signals = 'SIGTERM'): Promise<void> {
    this.#client?.kill(signal);
    this.#onSignal(signal);
    await this.ended;
  }

  /** From now on, the signals have their usual effect on this process. */
  release(): void {
    for (const signal of stopSignals) process.removeListener(signal, this.#onSignal);
  }

  async #run(): Promise<Ending> {
    const { startClient } = this.#options;
    const mayStartClient = createClientGate(this.#options.folder);
    const running = (): readonly number[] => this.#commands.flatMap(({ pid }, start) => (pid === null ? [] : [start]));
    await this.#serveUntil(() => (startClient === null ? this.pid === null : mayStartClient(running())));
    const client = startClient === null || this.#signal !== null ? null : await this.#runClient(startClient);
    if (this.pid !== null) this.onStop();
    const cancel = new GracePeriod(this.#options.folder).whenOver(() => this.#client?.kill('SIGKILL'));
    await Promise.all(this.#commands.map((command) => command.end(this.#signal ?? 'SIGTERM')));
    const ended = await client?.ended;
    cancel();
    this.#ownNames.close();
    await this.#flush();
    return ended ?? (this.#signal === null ? (this.#failure ?? { code: 0, signal: null }) : { code: null, signal: this.#signal });
  }

  /** After a signal, a reader that does not read gets only a short time. */
  async #flush(): Promise<void> {
    const { output } = this.#options;
    let waitedMs = 0;
    while (waitedMs < graceMs && (output.backlog('stdout') ?? output.backlog('stderr')) !== null) {
      await sleep(pollMs);
      if (this.#signal !== null) waitedMs += pollMs;
    }
  }

  /** Resolves when it has ended, or at a signal. */
  async #runClient(start: () => Promise<Client>): Promise<Pick<Client, 'ended'>> {
    try {
      this.#client = await start();
    } catch (error) {
      this.#options.output.print(`trace-concurrency: ${(error as Error).message}\n`, 'stderr');
      return { ended: Promise.resolve({ code: 127, signal: null }) };
    }
    let hasEnded = false;
    void this.#client.ended.then(() => {
      hasEnded = true;
      this.#wake();
    });
    await this.#serveUntil(() => hasEnded);
    return this.#client;
  }

  async #serveUntil(isDone: () => boolean): Promise<void> {
    while (this.#signal === null && !isDone()) {
      await new Promise<void>((wake) => {
        this.#wake = wake;
        setTimeout(wake, pollMs);
      });
      for (const start of this.#commands.keys())
        for (const action of takeNodeActions(this.#options.folder, start)) await this.#act(action, start);
    }
  }

  async #act(action: NodeAction, start: number): Promise<void> {
    const command = this.#commands[start]!;
    if (command.pid !== null) this.#say(start, ['killed']);
    await command.end('SIGKILL');
    if (action === 'kill' || this.#signal !== null) return;
    this.#say(start, ['restarted']);
    command.start();
  }

  #say(start: number, lines: readonly string[], stream: 'stdout' | 'stderr' = 'stderr'): void {
    if (lines.length === 0) return;
    const name = this.#ownNames.nameOf(start);
    if (name !== this.#names[start] && this.#havePrinted.has(start)) this.#print(start, [`is now named ${name}`], 'stderr');
    this.#names[start] = name;
    this.#havePrinted.add(start);
    this.#print(start, lines, stream);
  }

  #print(start: number, lines: readonly string[], stream: 'stdout' | 'stderr'): void {
    const prefix = `${this.#names[start]!.padEnd(Math.max(...this.#names.map(({ length }) => length)))} | `;
    this.#options.output.print(`${prefix}${lines.join(`\n${prefix}`)}\n`, stream);
  }

  #noteEnd(start: number, ended: Ending, isRequested: boolean): void {
    this.#wake();
    if (isRequested || ended.code === 0) return;
    this.#failure ??= ended;
    this.#say(start, [ended.signal === null ? `exited with code ${ended.code}` : `ended by ${ended.signal}`]);
  }
}
