// An actor system: starts actors and supervisors, and finds actors by name. With workers, it uses more than one core.

import type { Actor } from './actor.ts';
import { currentNode, signal } from './annotations.ts';
import { type Clock, systemClock } from './clock.ts';
import { checkName } from './names.ts';
import type { SpawnOptions } from './options.ts';
import type { Reference } from './reference.ts';
import { Registry, type SystemEvent } from './registry.ts';
import type { ChildSpecs, References, SupervisorSpec } from './specs.ts';
import { SupervisionTree } from './supervisionTree.ts';
import type { WorkersOptions } from './workers/worker.ts';
import { Workers } from './workers/workers.ts';

export type { SystemEvent };

export interface SystemOptions {
  /** Workers for the actors that are started `on: 'worker'`. Default: none; then these actors live in this thread, too. */
  readonly workers?: WorkersOptions;
  /** Learns what happens to actors and undelivered messages. Default: logs crashes and dead letters. */
  readonly report?: (event: SystemEvent) => void;
  /** For tests without workers. The workers always use the system clock. */
  readonly clock?: Clock;
}

export interface System {
  /** Starts an actor, with a supervisor of its own. Resolves when it has started. */
  spawn<Message>(actor: Actor<Message>, options: SpawnOptions): Promise<Reference<Message>>;
  /** Starts a supervisor and its children. Returns the references to the actors, by name. */
  supervise<const Children extends ChildSpecs>(name: string, spec: SupervisorSpec<Children>): Promise<References<Children>>;
  find<Message>(name: string): Reference<Message>;
  /** Stops all actors, the last one first, and then the workers. Each actor handles the messages in its mailbox before. */
  stop(): Promise<void>;
}

export function createSystem({
  workers: workersOptions,
  report: listener = failureLog(),
  clock = systemClock,
}: SystemOptions = {}): System {
  const report = (event: SystemEvent) => {
    try {
      listener(event);
    } catch (error) {
      // An error of the listener must not stop a supervisor in the middle of a restart.
      queueMicrotask(() => {
        throw error;
      });
    }
  };
  const registry = new Registry(0, clock, report);
  const workers = workersOptions && new Workers(workersOptions, registry);
  registry.transport = workers;
  const tree = new SupervisionTree(registry, workers && ((name, spec) => workers.place(name, spec)));
  let isStopping = false;
  const refuseAfterStop = () => {
    if (isStopping) throw new Error('The actor system was stopped.');
  };
  return {
    async spawn(actor, options) {
      refuseAfterStop();
      checkName(options.name);
      await tree.addRoot(tree.spawn(actor, options));
      signal(options.name, currentNode(), 'started');
      return registry.reference(options.name);
    },
    async supervise(name, spec) {
      refuseAfterStop();
      const references = referencesTo(spec.children, registry);
      await tree.addRoot(tree.supervise(name, spec));
      signal(name, currentNode(), 'started');
      return references;
    },
    find: (name) => registry.reference(name),
    async stop() {
      isStopping = true;
      await tree.stop();
      await workers?.close();
    },
  };
}

function referencesTo<Children extends ChildSpecs>(children: Children, registry: Registry): References<Children> {
  const entries = Object.entries(children).map(([name, child]) => {
    checkName(name);
    return [name, 'children' in child ? referencesTo(child.children, registry) : registry.reference(name)];
  });
  return Object.fromEntries(entries);
}

/** Logs the first dead letter, the second, the fourth, the eighth, and so on: a flood of them must not become a flood of output. */
function failureLog(): (event: SystemEvent) => void {
  let deadLetters = 0;
  return (event) => {
    if (event.kind === 'crashed') console.error(`Actor "${event.name}" crashed:`, event.error);
    if (event.kind === 'gaveUp') console.error(`Supervisor "${event.name}" gave up: too many restarts.`);
    if (event.kind === 'deadLetter' && Number.isInteger(Math.log2(++deadLetters)))
      console.error(`Dead letter ${deadLetters}: a message to "${event.to}" was not handled (${event.reason}).`);
  };
}
