// Records how shared memory gets from one thread to another, so that a reader can tell which buffers are the same.
//
// Each thread numbers its buffers by itself. After `worker.postMessage({ lock, counts })`, the sender has recorded "sent my buffer 7 at
// position 1", and the worker "received my buffer 2 at position 1". The reader pairs the message, and so knows that both are `counts`.

import { getEventListeners } from 'node:events';
import type { MemoryStep } from '../../../model/kinds/memorySteps.ts';
import { workerThreads } from '../../base/nodeModules.ts';
import { util } from '../../base/nodeUtil.ts';
import { dataProperty, getSymbolProperty } from '../../base/properties.ts';
import { type Feature, type Listening, shared, type Tracer } from '../../sources/feature.ts';
import { observeEnvironmentData, observeNativeCode } from '../../sources/memoryOrder.ts';
import { findSharedBuffers, processCells } from '../../sources/sharedBuffers.ts';
import { sharedBuffersOf } from '../../sources/sharedMemory.ts';
import { MemoryLog, noSite } from './memoryLog.ts';

export const memoryLogOf: (tracer: Tracer) => MemoryLog = shared(
  (tracer) => new MemoryLog(tracer.recorder, sharedBuffersOf(tracer)?.cells ?? new Int32Array(processCells.count)),
);

export const memorySharing: Feature = {
  name: 'the sharing of memory',
  level: 'watch',
  start: (tracer) =>
    tracer.loading?.variables === undefined || tracer.contract.isDebugged ? noteOwnMemory(tracer) : followBuffers(memoryLogOf(tracer)),
};

/** Some programs create a buffer for each sleep. */
const maxStacks = 1000;

/** Without `--variables`: notes once that the program's own code has shared memory, which packages also do for themselves. */
function noteOwnMemory({ recorder, stacks }: Tracer): Listening {
  const own = new WeakSet<object>();
  let stacksLeft = maxStacks;
  let isNoted = false;
  const notePassed = (buffer: object): void => {
    if (isNoted || !own.has(buffer)) return;
    isNoted = true;
    recorder.observe('memoryDoubt', 0, { reason: 'no variables' });
  };
  observeEnvironmentData((value) => {
    const hasCreatedBuffer = stacksLeft < maxStacks;
    if (hasCreatedBuffer) findSharedBuffers(value).buffers.forEach(notePassed);
  });
  return {
    sharedBufferCreated(buffer) {
      if (isNoted || stacksLeft === 0) return;
      stacksLeft--;
      const isByUserCode = stacks.places?.directCaller() !== undefined;
      if (isByUserCode) own.add(buffer);
    },
    sharedBufferPassed: notePassed,
  };
}

function followBuffers(log: MemoryLog): Listening {
  const controlPorts = new WeakSet<object>();
  const pass = (step: MemoryStep, value: unknown, subject = 0): void => {
    if ((!log.isOn && step !== 'inherited') || log.recorder.isBusy) return;
    const { buffers } = findSharedBuffers(value);
    for (let position = 0; position < buffers.length; position++)
      log.step(step, noSite, log.idOf(buffers[position]!), position, 0, { subject });
  };
  observeNativeCode(
    (reason) => log.doubt(reason),
    (buffer) => util.types.isSharedArrayBuffer(buffer) && log.doubt('WebAssembly'),
  );
  return {
    ready: () => pass('inherited', workerThreads.workerData),
    sharedBufferCreated: (buffer) => log.idOf(buffer, 'created'),
    posting: (_sender, _isBroadcast, message) => pass('sent', message),
    messageTaken: (_port, message) => pass('received', message),
    portReceiving(port, _transferred, message) {
      if (!controlPorts.has(port)) pass('received', message);
      // It becomes the event `error` of a worker.
      else if (dataProperty(message, 'type') === 'errorMessage') log.noteUnknownOrder();
    },
    // For example, a chunk of a transferred stream. The messages with which Node.js runs a worker and its output reach no listener.
    unrecordedMessage(port, message) {
      if (!log.isOn || controlPorts.has(port)) return;
      const type = dataProperty(message, 'type');
      if (type !== 'stdioPayload' && type !== 'stdioWantsMoreData') log.noteUnknownOrder();
    },
    portClosed: (port) => log.isOn && getEventListeners(port as EventTarget, 'close').length > 0 && log.noteUnknownOrder(),
    workerCreated(worker, options) {
      controlPorts.add((getSymbolProperty(worker, 'kPort') as object | undefined) ?? worker);
      pass('given', dataProperty(options, 'workerData'), worker.threadId);
    },
  };
}
