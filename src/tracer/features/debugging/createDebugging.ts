// Creates the parts of the tracer that exist only under a debugger.

import { performance } from 'node:perf_hooks';
import { isMainThread, threadId } from 'node:worker_threads';
import type { DebugQueries } from '../../../model/contract/debugging.ts';
import { httpMarks, type Transport, transports } from '../../../model/vocabulary.ts';
import type { Records } from '../../../model/wire/records.ts';
import { responseTo, sequels } from '../../../model/wire/responses.ts';
import type { Tracer } from '../../sources/feature.ts';
import { topicOf } from '../../sources/topics.ts';
import { nameOfCall } from '../messages/httpMessages.ts';
import { withoutQuery } from '../messages/httpNames.ts';
import type { GeneratorProbes, Probes } from '../probes/probes.ts';
import { DebuggedTasks } from './debuggedTasks.ts';
import { createDebugProbes } from './debugProbes.ts';
import { Pauses } from './pauses.ts';

interface Debugging extends Pick<DebuggedTasks, 'extendHooks'> {
  readonly tasks: DebuggedTasks;
  createProbes(generators: GeneratorProbes): Probes;
  /** To be called after the async hooks are installed. */
  installPauses(): void;
}

export function createDebugging({ contract, recorder, stallDetector, loading }: Tracer, probes: Probes): Debugging {
  const { pid } = process;
  const tasks = new DebuggedTasks(probes, recorder);
  const pauses = new Pauses(recorder, stallDetector);
  const { copy } = contract;
  const inCopy = (file: string): string => (copy === undefined ? file : file.replace(copy.original, () => copy.folder));
  const debug: DebugQueries = {
    position: (frameTask) => ({
      runId: contract.runId,
      pid,
      threadId,
      taskId: frameTask || tasks.current,
      timeNs: pauses.startNs ?? recorder.clock.time,
    }),
    columnEdits: (file) => loading?.columnEditsOf(inCopy(file)) ?? null,
    isInTask: (taskPid, taskThread, taskId) => taskPid === pid && taskThread === threadId && taskId === tasks.current,
    isAnotherCallWaiting: () => tasks.isAnotherCallWaiting(),
    hasReceived: watchMessages(recorder.begin()),
  };
  return {
    tasks,
    createProbes: (generators) => Object.freeze({ ...probes, d: createDebugProbes(probes, generators, tasks), debug }),
    extendHooks: (hooks) => tasks.extendHooks(hooks),
    installPauses: () => pauses.install(contract.preload),
  };
}

/** Loads `node:inspector` only if an option or an earlier preload may have opened it. Workers get the answer from their creator. */
export function isInspectorOpenAtStart(): boolean {
  if (!isMainThread || performance.nodeTiming.loopStart >= 0) return false;
  const { moduleLoadList = [] } = process as { readonly moduleLoadList?: readonly string[] };
  const mayBeOpen =
    `${process.execArgv} ${process.env.NODE_OPTIONS}`.includes('--inspect') || moduleLoadList.includes('NativeModule inspector');
  return mayBeOpen && process.features.inspector && process.getBuiltinModule('node:inspector').url() !== undefined;
}

/**
 * Remembers the last message that the thread received, for breakpoint conditions.
 * Observes the writer, so that runs without a debugger pay nothing for it.
 */
function watchMessages(writer: Records): DebugQueries['hasReceived'] {
  /** By endpoint id. */
  const transportOf: (Transport | undefined)[] = [undefined];
  let last: { readonly transport: Transport | undefined; readonly httpName?: string } | undefined;
  const observe = <Name extends keyof Records>(name: Name, listener: Records[Name]): void => {
    const write = writer[name];
    writer[name] = (...values: unknown[]): void => {
      Reflect.apply(listener, undefined, values);
      Reflect.apply(write, writer, values);
    };
  };
  const receive = (_time: number, endpoint: number): void => {
    last = { transport: transportOf[endpoint] };
  };
  observe('endpoint', (transport) => transportOf.push(transports[transport]));
  observe('receive', receive);
  observe('read', receive);
  observe('http', (_time, endpoint, mark, _offset, httpName, _status, sequel) => {
    if (sequels[sequel] === 'websocket') transportOf[endpoint] = 'websocket';
    // The names of node:http are recorded too late, when the program has already handled the message.
    const isNew =
      last !== undefined && last.httpName === undefined && (transportOf[endpoint] === 'http2' || httpMarks[mark] === 'responseReceived');
    if (isNew && httpMarks[mark]?.endsWith('Received'))
      last = { transport: transportOf[endpoint] === 'http2' ? 'http2' : 'http', httpName };
  });
  topicOf('requestReceived').listen('a debugged program', (_handle, { request }) => {
    last = { transport: 'http', httpName: `${request.method} ${withoutQuery(request.url)}` };
  });
  topicOf('callResponded').listen('a debugged program', (call) => {
    if (call.client === 'node:http' && call.socket) last = { transport: 'http', httpName: responseTo(nameOfCall(call), call.status).name };
  });
  return (transport, name) => {
    const matches = last?.transport === transport && (last.httpName ?? name) === name;
    if (matches) last = undefined;
    return matches;
  };
}
