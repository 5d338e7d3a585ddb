// Records messages of `postMessageToThread`, which use Node's internal channels between the main thread and each worker.

import { encodePeerThread, nodeInternal } from '../../../model/wire/nodePorts.ts';
import { dataProperty } from '../../base/properties.ts';
import type { Recorder } from '../../recording/recorder.ts';
import { defineEndpoint } from './endpoints.ts';
import type { Ports } from './ports.ts';

/** In a worker. Its end of the channel is not accessible, but Node creates it just before `parentPort`, so its async id is known. */
export function followMainThread(threadId: number, parentPortAsyncId: number, ports: Ports, recorder: Recorder): void {
  ports.expectThreadChannel(parentPortAsyncId - 1, defineEndpoint(recorder, 'workerMessage', `${threadId}mc`));
}

/** In the main thread. `newPorts`: the ports created for the worker, in order. Both ends of the channel come just before `publicPort`. */
export function followNewWorker(threadId: number, newPorts: readonly object[], publicPort: object, ports: Ports, recorder: Recorder): void {
  const port = newPorts[newPorts.indexOf(publicPort) - 2];
  if (port !== undefined) ports.followThreadChannel(port, defineEndpoint(recorder, 'workerMessage', `${threadId}mp`));
}

/** Whether it is a message of the program, which the main thread handles and does not relay. */
export function isForMainThread(message: unknown): boolean {
  return dataProperty(message, 'type') === 'sendMessageToWorker' && dataProperty(message, 'destination') === 0;
}

/**
 * Returns the code that the `send` record contains instead of a size. If the message registers a nested worker with the main
 * thread, it is about to transfer a port of that worker. This port is recorded from now on.
 */
export function describeThreadMessage(message: unknown, ports: Ports, recorder: Recorder): number {
  const numberIn = (name: string): number => {
    const value = dataProperty(message, name);
    return typeof value === 'number' ? value >>> 0 : 0;
  };
  switch (dataProperty(message, 'type')) {
    case 'sendMessageToWorker':
      return encodePeerThread(numberIn('destination'));
    case 'receiveMessageFromWorker':
      return encodePeerThread(numberIn('source'));
    case 'registerMainThreadPort': {
      const port = dataProperty(message, 'port') as object;
      ports.followThreadChannel(port, defineEndpoint(recorder, 'workerMessage', `${numberIn('threadId')}mp`));
      return nodeInternal;
    }
    default:
      return nodeInternal;
  }
}
