// The events that features can listen to.

import type { IncomingMessage } from 'node:http';
import type { Worker } from 'node:worker_threads';
import type { Site } from '../../model/facts/sites.ts';
import type { ThingStep } from '../../model/kinds/thingKinds.ts';
import { createObject } from '../base/intrinsics.ts';
import { Topic } from '../base/topic.ts';
import type { EmitterClass } from '../resources/emitterClass.ts';
import type { Moment, Resource } from '../resources/resource.ts';
import type { Fill } from '../resources/states.ts';

/** The arguments of each event. An event with a resource is published only for objects that the registry follows. */
export interface Events {
  /** All features have started, and the program is about to. */
  ready: [];
  /** The program has run a moment ago. A listener returns true to be called again even if the program is idle. See `FlushDependencies`. */
  afterActivity: [hasTurned: boolean];
  /** The registry has read the states of its resources. */
  statesRead: [moment: Moment];
  /** A reader may lack the earlier records, so facts of the whole run have to be repeated. */
  checkpoint: [];
  /** The last record of the thread follows. */
  beforeEnd: [];

  /** `first` is the id of the file's first site. */
  sitesAdded: [first: number, sites: readonly Site[]];
  userSourceLoaded: [source: string, path: string];
  moduleLoaded: [name: string];
  fileLoaded: [isInstrumented: boolean];

  /** A class has its first instance. */
  emitterClassAdded: [prototype: object, type: EmitterClass];
  /** Its constructor has not ended yet. `resource` is undefined if there are too many of its class. */
  emitterCreated: [resource: Resource | undefined, emitter: object, type: EmitterClass];
  emitting: [resource: Resource, emitter: object, event: string, args: readonly unknown[]];
  /** The event has had no listener. */
  unheard: [resource: Resource, emitter: object, event: string];
  /** An `EventEmitter` is about to get a listener. */
  listening: [resource: Resource | undefined, emitter: object, event: string];
  /** An `EventTarget` has got a listener. */
  targetListening: [target: object, event: string];
  childCreated: [resource: Resource, child: object];

  /** A method of a stream or a child process is about to be called. */
  calling: [resource: Resource, subject: object, method: 'write' | 'end' | 'destroy' | 'kill'];
  piping: [source: object, target: object];
  /** A write has filled a stream to about its mark, as that of a writer does who respects back-pressure. */
  filled: [resource: Resource];
  /** A write has left a buffer far above its mark. This is also published at level `watch`. */
  overfilled: [resource: Resource | undefined, buffer: object, fill: Fill];
  /** It is the result of `tee` or `pipeThrough`. Nothing tells when other web streams are constructed. */
  webStreamCreated: [stream: object];
  webStreamUsed: [stream: object, step: ThingStep, detail?: string];
  /** The transform stream with this readable side has got a writer. */
  webTransformFed: [readable: object];

  /** An HTTP server has received the header of a request, and the clock has been read. */
  requestReceived: [handle: object, request: IncomingMessage];
  /** The handle of a socket, pipe or server is about to be closed. */
  handleClosing: [handle: object];
  /** A TCP connection is about to be closed, reset or shut down. `key`: see `tcpIdentity`. */
  connectionEnding: [handle: object, key: string];
  /** An outgoing call has got its record at level `full`. */
  callStarted: [];
  workerCreated: [worker: Worker, options: unknown];
}

const topics: { [Name in keyof Events]?: Topic<Events[Name]> } = createObject(null);

/** Code that publishes often keeps the result. */
export function topicOf<Name extends keyof Events>(name: Name): Topic<Events[Name]> {
  topics[name] ??= new Topic() as never;
  return topics[name]!;
}
