// For each record, the traces in which it costs a reader most for its size. One table, hence its length.

import type { ObservationKind } from '../../../src/model/facts/observations.ts';
import { observationKinds } from '../../../src/model/facts/observations.ts';
import { claimKinds } from '../../../src/model/kinds/claimKinds.ts';
import { type AnnotationStep, annotationSteps } from '../../../src/model/trace/nodes.ts';
import { codeOf, markKinds, type SpanKind, spanKinds, type Transport, transports } from '../../../src/model/vocabulary.ts';
import type { RecordName } from '../../../src/model/wire/opcodes.ts';
import type { RawRecord } from '../fuzz/recordFormat.ts';
import { threadRecord } from '../fuzz/traceBytes.ts';
import { type DenseKind, resource, site } from './denseTrace.ts';

const same = (...records: RawRecord[]): DenseKind => ({ repeat: () => records });
const each = (record: (at: number) => RawRecord): DenseKind => ({ repeat: (at) => [record(at)] });
const after = (start: readonly RawRecord[], kind: DenseKind): DenseKind => ({ ...kind, start: () => start });
const name = (at: number): string => at.toString(36);
const span = (kind: SpanKind): number => codeOf(spanKinds, kind);
const endpoint = (transport: Transport, key: string): RawRecord => ['endpoint', codeOf(transports, transport), key];
const observe = (kind: ObservationKind, at: number, ...values: readonly (number | string)[]): RawRecord => [
  'observation',
  1,
  codeOf(observationKinds, kind),
  at,
  values,
];
const annotate = (step: AnnotationStep, node: string, ...texts: readonly string[]): RawRecord =>
  observe('annotation', 0, codeOf(annotationSteps, step) + 1, node, 0, ...texts);

const enter: RawRecord = ['enter', 1, site['async function']];
const promiseEnter: RawRecord = ['promiseEnter', 1, site['async function']];
const deepStack = Array.from({ length: 15 }, () => enter);
/** Calls that nest up to a depth just below the limit. Resuming the top-level code ends them all. */
const nested = (call: RawRecord): DenseKind => each((at) => (at % 60_000 === 59_999 ? ['resume', 1, 0] : call));
const calledAndWaiting = (awaited: number): RawRecord[] => [promiseEnter, ['suspend', 1, 1, site.await, awaited]];
const sampled = (kind: DenseKind): DenseKind => ({
  ...kind,
  threads: 1,
  header: () => ['sampler', '{"everyMs":50}'],
});
const ports = (thread: number): RawRecord[] => [endpoint('worker', thread === 0 ? '1p' : '1c')];
const sockets = (thread: number): RawRecord[] => [endpoint('tcp', thread === 0 ? '1.1.1.1:1>1.1.1.1:2' : '1.1.1.1:2>1.1.1.1:1')];
const sharedBuffer = (thread: number): RawRecord[] =>
  thread === 0
    ? [
        ['shared', 8, '0.1'],
        ['spawnThread', 0, 1, ''],
        ['workerDataSent', 1, [1]],
      ]
    : [
        ['shared', 8, ''],
        ['workerDataReceived', [1]],
      ];
const checkpoint = (at: number): RawRecord => ['checkpoint', at + 2, at * 3 + 9, 0, 4, 9, 0, 0, 1, 1, 0, 0, 0];
const sleep: RawRecord = ['sleep', 1, 1, 0];

/** By record: what the traces consist of, and how. Empty if other rows contain the record, or if readers keep nothing of it. */
export const denseKinds: Readonly<Record<RecordName, Readonly<Record<string, DenseKind>>>> = {
  padding: {},
  thread: {
    'workers with calls': { threads: 'max', repeat: () => [enter] },
    'processes with timers': {
      threads: 'max',
      header: (thread) => threadRecord({ pid: thread + 1 }),
      repeat: () => [['asyncInit', 1, 1, resource.Timeout, 0]],
    },
  },
  string: { 'distinct strings': each((at) => ['string', name(at)]) },
  sourceFile: {
    'distinct files': each((at) => ['sourceFile', name(at), []]),
    sites: each((at) => ['sourceFile', name(at), Array.from({ length: 100 }, () => [0, '', 1, 1])]),
    'called functions': {
      repeat: (at) => [
        ['sourceFile', name(at), [[0, '', 1, 1]]],
        ['enter', 1, at + 10],
        ['exit', 1, 1],
      ],
    },
  },
  enter: { 'nested calls': nested(enter) },
  promiseEnter: { 'nested calls with promises': nested(promiseEnter) },
  exit: { calls: same(enter, ['exit', 1, 1]) },
  exitSettle: { 'calls that settle': same(promiseEnter, ['exitSettle', 1, 1, 0]) },
  throwing: { 'calls that throw': same(promiseEnter, ['throwing', 1], ['exitSettle', 1, 0, 0]) },
  suspend: {
    'awaits in one call': after([enter, ['resume', 1, 1]], same(['suspend', 1, 0, site.await, 0])),
    'calls that never end': same(...calledAndWaiting(0)),
    'a chain of waiting calls': same(...calledAndWaiting(3)),
  },
  suspendUnknown: { 'awaits at level watch': after([['watchStart', 1]], same(['suspendUnknown', 1, 0, site.await])) },
  resume: {
    'two calls in turn': after(
      [enter],
      each((at) => ['resume', 1, at % 2 === 0 ? 1 : -1]),
    ),
  },
  resumeExit: { 'calls from a gap': after([['skipTasks', 1e8]], same(['resumeExit', 1, 1])) },
  resumeExitSettle: { 'awaited calls': same(...calledAndWaiting(0), ['resumeExitSettle', 1, 0, 0]) },
  returnPromise: { 'a chain of returned promises': same(promiseEnter, ['returnPromise', 1, 1], ['exit', 1, 0]) },
  resumeYield: {
    yields: after(
      [
        ['enter', 1, site['async generator']],
        ['resume', 1, 1],
      ],
      same(['suspend', 1, 0, site.yield, 0], ['resumeYield', 1, 0]),
    ),
  },
  forAwait: { iterations: same(['forAwait', 1, 0, site['for await']], ['promiseDerived', 0], ['resume', 1, 0]) },
  promise: {
    promises: same(['promise']),
    // Totals replay such a thread twice.
    'promises after a stall': after([['span', 1, span('stall'), 1, 1, '']], same(['promise'])),
  },
  promiseDerived: { 'a chain of promises': after([['promise']], same(['promiseDerived', 0])) },
  settle: { 'settled promises': same(['promise'], ['settle', 1, 0]) },
  reactionStart: { reactions: after([['promise']], same(['promiseDerived', 0], ['reactionStart', 1, 0])) },
  reactionEnd: {},
  createdAt: { 'promises with a site': same(['createdAt', site.call], ['promise']) },
  aggregate: { combinators: same(['promise'], ['promise'], ['promiseDerived', 1], ['aggregate', 0, 1, 2]) },
  asyncInit: {
    timers: same(['asyncInit', 1, 1, resource.Timeout, 0]),
    'file operations': same(['asyncInit', 1, 1, resource.FSREQCALLBACK, 0]),
    'handles between nested calls': { repeat: (at) => [['asyncInit', 1, 1, resource.TCPWRAP, 0], ...nested(enter).repeat(at, 0)] },
    handles: same(['asyncInit', 1, 1, resource.TCPWRAP, 0]),
  },
  asyncBefore: { 'callbacks from a gap': same(['asyncBefore', 1, 1]) },
  asyncAfter: { 'an interval': after([['asyncInit', 1, 1, resource.Timeout, 0]], same(['asyncBefore', 1, 0], ['asyncAfter', 1, 0])) },
  asyncCancel: { 'canceled timers': same(['asyncInit', 1, 1, resource.Timeout, 0], ['asyncCancel', 1, 0]) },
  asyncAborts: { 'timers that abort': same(['asyncAborts', 1]) },
  listener: {
    listeners: after(
      [['asyncInit', 1, 1, resource.TCPWRAP, 0]],
      same(['asyncBefore', 1, 0], ['listener', site.call], ['asyncAfter', 1, 0]),
    ),
  },
  abort: { 'nested aborts': same(['abort', 1]) },
  abortEnd: {},
  spawnThread: { workers: each((at) => ['spawnThread', 1, at + 1, '']) },
  threadExited: { 'exits of workers': same(['threadExited', 1, 1, 1]) },
  spawnProcess: { 'untraced processes': each((at) => ['spawnProcess', 1, at + 2, 'node']) },
  processExited: { 'exits of processes': same(['spawnProcess', 1, 2, ''], ['processExited', 1, 2, 1, '']) },
  end: { ends: same(['end', 1, 0, 0]) },
  endpoint: {
    ports: same(endpoint('messagePort', '')),
    'unix sockets': each((at) => endpoint('unix', at % 2 === 0 ? 'client 0-9 /' : `server 1.${at} /`)),
    'used sockets': { repeat: (at) => [endpoint('tcp', name(at)), ['write', 1, at + 1, 0, 1]] },
  },
  endpointKey: {},
  endpointHandle: {},
  endpointClosed: {},
  endpointSnapshot: {},
  send: {
    'unreceived messages': after(ports(0), same(['send', 1, 1, 0, []])),
    'transferred ports': after(ports(0), same(['send', 1, 1, 0, [1]])),
    broadcasts: { threads: 100, start: () => [endpoint('broadcastChannel', '0 a')], repeat: () => [['send', 1, 1, 0, []]] },
  },
  receive: { messages: { threads: 2, start: ports, repeat: (_, thread) => [[thread === 0 ? 'send' : 'receive', 1, 1, 0, []]] } },
  write: {},
  read: { 'bytes of sockets': { threads: 2, start: sockets, repeat: (at, thread) => [[thread === 0 ? 'write' : 'read', 1, 1, at, 1]] } },
  http: {
    'HTTP messages': after(
      sockets(0),
      each((at) => ['http', 1, 1, 0, at, '', 0, 0]),
    ),
  },
  mark: {
    'console lines': each((at) => ['mark', 1, codeOf(markKinds, 'console'), name(at)]),
    'unhandled rejections': same(['mark', 1, codeOf(markKinds, 'unhandledRejection'), '']),
    'distinct errors': each((at) => ['mark', 1, codeOf(markKinds, 'uncaughtException'), name(at)]),
    'written files': each((at) => ['mark', 1, codeOf(markKinds, 'fs.write'), name(at)]),
  },
  span: {
    measures: same(['span', 1, span('performance.measure'), 100, 100, '']),
    stalls: same(['span', 1, span('stall'), 1, 1, '']),
  },
  activityStart: {
    'unfinished requests': same(['activityStart', 1, 1, span('request'), '']),
    'distinct routes': each((at) => ['activityStart', 1, 1, span('request'), name(at)]),
  },
  activityEnd: { 'failed tests': each((at) => ['activityEnd', 1, 1, span('test'), name(at), 1, 3, '', 0]) },
  lateActivityStart: { 'late requests': same(['lateActivityStart', 1, 1, span('request'), '', 100]) },
  activityStatus: { 'statuses of requests': { repeat: (at) => [['activityStatus', 1, at]] } },
  traceId: {
    'trace ids': {
      repeat: (at) => [
        ['traceId', 1, name(at)],
        ['activityEnd', 1, 1, span('request'), '', 0, 2, '', 200],
      ],
    },
  },
  observation: {
    'ignored promises': same(['promise'], observe('ignoredPromise', site.result)),
    'held locks': { repeat: (at) => [observe('lockRequested', site.lock, at), observe('lockGranted', site.lock, at)] },
    races: same(observe('secondAccess', site.access, 1, site.access, 1, site.access, 2)),
    'open handles': each((at) => observe('handlesOpen', site.call, at, 1)),
    'calls of requests': {
      start: () => [['samplingStart', 1]],
      repeat: (at) => [
        ...(at % 4 === 0 ? [['activityStart', 1, at + 1, span('request'), 'a'] satisfies RawRecord] : []),
        enter,
        observe('claim', 0, at - (at % 4) + 1, claimKinds.indexOf('context') + 1),
        ['turnEnd', 1],
      ],
    },
    'handled answers': same(observe('answerHandled', 0)),
    obstacles: each((at) => observe('unfinishedWrite', site.call, at)),
    'messages in one write': {
      threads: 2,
      start: (thread) => [...sockets(thread), ...(thread === 0 ? [] : [['read', 1, 1, 0, 1e9] satisfies RawRecord])],
      repeat: (at, thread) => [thread > 0 ? ['padding'] : at % 65 === 0 ? ['write', 1, 1, at, 65] : observe('messageName', 0, 1, at % 65)],
    },
    'names of messages': after(ports(0), {
      repeat: (at) => [['string', name(at)], ['send', 1, 1, 0, []], observe('messageName', 0, at + 5)],
    }),
    'declared nodes': each((at) => annotate('up', name(at))),
    'states of nodes': each((at) => annotate('state', name(at % 50), `{"a":${at}}`)),
    'declared messages': each((at) => (at % 2 === 0 ? annotate('send', 'a', name(at), '1', 'b') : annotate('receive', 'b', '', '1'))),
    'marks of a node': same(annotate('mark', '')),
    'nodes in partitions': each((at) =>
      annotate('partition', '', JSON.stringify([Array.from({ length: 500 }, (_, node) => at * 500 + node)])),
    ),
    'restarted nodes': { threads: 'max', repeat: (at) => [observe('listening', 0, name(at))] },
  },
  shared: { 'shared buffers': same(['shared', 8, '']) },
  sharedInMessage: {
    'buffers in messages': after([...ports(0), ['shared', 8, '0.1']], same(['sharedInMessage', [1]], ['send', 1, 1, 0, []])),
  },
  workerDataSent: { 'buffers for workers': same(['workerDataSent', 1, []]) },
  workerDataReceived: {},
  notify: {
    'wake-ups': {
      threads: 2,
      start: sharedBuffer,
      repeat: (_, thread) => (thread === 0 ? [['notify', 2, 0, 1, 0, 1]] : [sleep, ['awake', 1, 0]]),
    },
  },
  sleep: { sleeps: after(sharedBuffer(0), same(sleep)), 'sleeps on a deep stack': after([...sharedBuffer(0), ...deepStack], same(sleep)) },
  awake: {},
  waitAsync: { 'asynchronous waits': after(sharedBuffer(0), same(['promise'], ['waitAsync', 1, 1, 1, 0, -1])) },
  sampler: {},
  series: { series: sampled(each((at) => ['series', 1, 0, 1, at + 1, ''])), 'series of a thread': same(['series', 1, 3, 0, 0, '']) },
  sample: {
    samples: after(
      [['series', 1, 3, 0, 0, '']],
      each((at) => ['sample', 1, 1, at % 2]),
    ),
  },
  seriesEnd: {},
  samplerEnd: { 'ends of the sampler': sampled(same(['samplerEnd', 1, ''])) },
  checkpoint: { gaps: each(checkpoint) },
  gapStart: { 'starts of gaps': same(['gapStart', 1, 1]) },
  buffering: {},
  pauseStart: { 'pauses on a deep stack': after(deepStack, same(['abort', 1], ['pauseStart', 1], ['pauseEnd', 1])) },
  pauseEnd: { pauses: same(['pauseStart', 1], ['pauseEnd', 1]) },
  samplingStart: { 'starts of sampling': same(['samplingStart', 1], ['lookStart', 1, 0]) },
  watchStart: { 'changes of the level': same(['watchStart', 1], ['lookStart', 1, 0]) },
  throttleStart: { 'changes of throttling': same(['watchStart', 1], ['throttleStart', 1]) },
  lookStart: { 'closer looks': each((at) => ['lookStart', 1, at % 2]) },
  skipTasks: { 'skipped calls': same(['skipTasks', 1], enter, ['exit', 1, 2]) },
  turnEnd: { turns: after([['watchStart', 1]], same(enter, ['turnEnd', 1])) },
};
