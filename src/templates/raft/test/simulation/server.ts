// A server in a simulation: the real algorithm and store, with a simulated clock, disk and network.

import { nodeOf, stateOf } from '../../src/annotations.ts';
import type { Clock } from '../../src/clock.ts';
import type { Message, ServerId } from '../../src/core/messages.ts';
import type { RaftOptions, SavedState, Write } from '../../src/core/state.ts';
import type { Input } from '../../src/core/step.ts';
import type { Observation } from '../../src/observation.ts';
import { Observer } from '../../src/observer.ts';
import { Replica } from '../../src/replica.ts';
import { LeaderRequests, type Reply, type Request } from '../../src/requests.ts';
import { SimulatedDisk } from './disk.ts';
import type { World } from './world.ts';

/** As in reality, a timer can't fire without any time passing. */
const minTimerMs = 0.01;

export type SimulationOptions = Pick<RaftOptions, 'electionTimeoutMs' | 'heartbeatMs' | 'maxMessageLength'>;

export interface ServerEvents {
  readonly send: (message: Message) => void;
  readonly observe: (server: SimulatedServer, observation: Observation) => void;
}

/** What is gone after a power cut. */
interface Memory {
  readonly replica: Replica;
  readonly requests: LeaderRequests;
}

export class SimulatedServer {
  readonly id: ServerId;
  readonly disk: SimulatedDisk;
  /** How fast the clock of this server runs. */
  clockRate = 1;
  #memory: Memory | null = null;
  #clockOffsetMs = 0;
  #isPaused = false;
  /** What should have happened while the server was paused. */
  #delayed: (() => void)[] = [];
  readonly #world: World;
  readonly #options: SimulationOptions;
  readonly #events: ServerEvents;

  constructor(world: World, id: ServerId, saved: SavedState, options: SimulationOptions, events: ServerEvents) {
    this.#world = world;
    this.id = id;
    this.#options = options;
    this.#events = events;
    this.disk = new SimulatedDisk(world, saved);
    this.start();
  }

  get node(): Replica['node'] | undefined {
    return this.#memory?.replica.node;
  }

  start(): void {
    if (this.#memory !== null) return;
    const { saved } = this.disk;
    const options = { ...this.#options, id: this.id, keptEntries: 10, random: this.#world.random.next };
    const observer = new Observer((observation) => this.#events.observe(this, observation));
    const clock = this.#createClock();
    const { disk } = this;
    const storage = {
      write: (writes: readonly Write[], done: () => void) => disk.write(writes, () => this.#whenRunning(done)),
      get needsSnapshot() {
        return disk.needsSnapshot;
      },
    };
    const publishState = (): void => this.#world.publish(() => ({ node: nodeOf(this.id), state: stateOf(replica.node) }));
    const replica = new Replica(options, saved, storage, clock, {
      send: this.#events.send,
      stepped(output) {
        observer.stepped(replica.node, output);
        publishState();
        requests.stepped(output);
      },
      applied: (entry, answer) => requests.applied(entry, answer),
      readable: (id) => requests.readable(id),
    });
    const requests = new LeaderRequests(replica, clock, () => false);
    this.#memory = { replica, requests };
    observer.started(replica.node);
    publishState();
  }

  /** Starts again with another state on disk. */
  restartWith(saved: Partial<SavedState>): void {
    this.cutPower();
    this.disk.saved = { ...this.disk.saved, ...saved };
    this.start();
  }

  /** What is not on disk is lost: the state in memory, requests, and the end of the log. */
  cutPower(): void {
    if (this.#memory !== null) this.#world.publish(() => ({ node: nodeOf(this.id), down: 'power cut' }));
    this.#memory?.replica.stop();
    this.#memory = null;
    this.disk.cutPower();
    this.#delayed = [];
    this.#isPaused = false;
  }

  pause(): void {
    this.#isPaused = true;
  }

  resume(): void {
    this.#isPaused = false;
    for (const run of this.#delayed.splice(0)) this.#whenRunning(run);
  }

  jumpClock(byMs: number): void {
    this.#clockOffsetMs += byMs;
  }

  step(input: Input): void {
    this.#whenRunning(() => this.#memory?.replica.step(input));
  }

  /** Never replies if the server crashes. */
  request(request: Request, reply: (reply: Reply) => void): void {
    this.#whenRunning(() => this.#memory?.requests.add(request, reply));
  }

  #whenRunning(run: () => void): void {
    if (this.#isPaused) this.#delayed.push(run);
    else run();
  }

  /** A clock for the time until the next power cut. */
  #createClock(): Clock {
    const nowMs = () => this.#clockOffsetMs + this.#world.nowMs * this.clockRate;
    const after: Clock['after'] = (delayMs, run) => {
      let isCancelled = false;
      this.#world.after(Math.max(minTimerMs, delayMs / this.clockRate), () => {
        this.#whenRunning(() => {
          if (!isCancelled) run();
        });
      });
      return () => {
        isCancelled = true;
      };
    };
    return { nowMs, after, soon: (run) => after(0, run) };
  }
}
