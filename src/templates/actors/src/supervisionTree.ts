// The supervision tree of a thread: supervisors are its branches, actors its leaves. It is stopped from the leaves to the root.

import type { Actor } from './actor.ts';
import type { Life } from './life.ts';
import { LocalActor } from './localActor.ts';
import type { SpawnOptions } from './options.ts';
import type { Registry } from './registry.ts';
import type { ActorSpec, SupervisorSpec } from './specs.ts';
import { type Child, startSupervisor } from './supervisor.ts';

export class SupervisionTree {
  readonly #registry: Registry;
  readonly #placeOnWorker: ((name: string, spec: ActorSpec) => Child) | undefined;
  /** In the order of their start. */
  readonly #roots = new Set<Promise<Life>>();

  /** `placeOnWorker` is undefined if there are no workers. */
  constructor(registry: Registry, placeOnWorker?: (name: string, spec: ActorSpec) => Child) {
    this.#registry = registry;
    this.#placeOnWorker = placeOnWorker;
  }

  /** Starts an actor with a supervisor of its own, which stops when the actor has stopped for good. */
  async spawn(actor: Actor<unknown>, { name, restart, restartType = 'transient', ...options }: SpawnOptions): Promise<Life> {
    const life = await this.supervise(name, {
      strategy: 'one_for_one',
      ...(restart !== undefined && { restart }),
      children: { [name]: { actor, restartType, ...options } },
    });
    void this.#registry.watch(name).then(() => life.stop('afterMessage'));
    return life;
  }

  /**
   * Stops the last one first, because the later ones usually send messages to the earlier ones. Each handles what is in its mailbox. Waits
   * for those that are still starting.
   */
  async stop(): Promise<void> {
    for (const root of [...this.#roots].reverse()) await root.then((life) => life.stop('afterMailbox'), ignore);
  }

  /** For what the system itself starts: `stop` ends it. What an actor starts ends with that actor. */
  addRoot(root: Promise<Life>): Promise<Life> {
    this.#roots.add(root);
    const remove = () => this.#roots.delete(root);
    root.then((life) => life.exited).then(remove, remove);
    return root;
  }

  /** Starts a supervisor with its children. */
  async supervise(name: string, spec: SupervisorSpec): Promise<Life> {
    const supervisor = this.#supervisor(name, spec);
    try {
      const life = await supervisor.start();
      void life.exited.then(supervisor.close);
      return life;
    } catch (error) {
      supervisor.close();
      throw error;
    }
  }

  #child(name: string, spec: ActorSpec | SupervisorSpec): Child {
    if ('children' in spec) return this.#supervisor(name, spec);
    if (spec.on === 'worker' && this.#placeOnWorker !== undefined) return this.#placeOnWorker(name, spec);
    return this.localActor(name, spec);
  }

  /** An actor in this thread. */
  localActor(name: string, spec: ActorSpec): LocalActor {
    return new LocalActor(name, spec, this.#registry, (actor, options) => this.spawn(actor, options));
  }

  #supervisor(name: string, spec: SupervisorSpec): Child {
    const { clock, report } = this.#registry;
    const { strategy, restart = { times: 1, withinMs: 5000 }, restartType = 'permanent' } = spec;
    const children = Object.entries(spec.children).map(([childName, child]) => this.#child(childName, child));
    return {
      name,
      restartType,
      start: () => startSupervisor(children, { name, strategy, restart, clock, report }),
      close: () => {
        for (const child of children.toReversed()) child.close();
      },
    };
  }
}

const ignore = () => {};
