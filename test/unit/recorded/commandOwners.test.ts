// Commands and outgoing calls that only packages handle belong to their requests, or are unknown.

import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { describe, expect, it, onTestFinished } from 'vitest';
import { commandsOf, nameOf } from '../../../src/analysis/attribution/commandFacts.ts';
import { packageSenderOf } from '../../../src/analysis/attribution/commandSenders.ts';
import { ownerOfStart } from '../../../src/analysis/attribution/remoteWork.ts';
import { startsOf } from '../../../src/analysis/attribution/startedSpans.ts';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { ownCallsOf } from '../../../src/analysis/workload/ownCalls.ts';
import { reportFlow } from '../../../src/cli/flows/flowReport.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { spanCode } from '../../../src/model/codes.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { translateText } from '../../../src/text/translate.ts';
import { describeSpan } from '../../../src/viewmodel/detail/describeSpan.ts';
import { describeWork } from '../../../src/viewmodel/detail/describeWork.ts';
import { anySpeed } from '../../support/anySpeed.ts';
import { startFakeRedis } from '../../support/fakeRedis.ts';
import { stepOf } from '../../support/nextSteps.ts';
import { projectWith } from '../../support/ownerPrograms.ts';
import { programFiles, traceOfRun } from '../../support/storedRuns.ts';

/** With the number of commands or calls of their four requests. */
const known = {
  pool: 8,
  checkout: 8,
  all: 16,
  mutex: 4,
  resolvedFirst: 4,
  cache: 1,
  unawaited: 4,
  call: 4,
  scope: 4,
  afterTimer: 4,
  atOnce: 4,
};
const doubtful = {
  leftover: 4,
  callback: 4,
  queue: 8,
  background: 8,
  leader: 4,
  queuedCall: 4,
  outbox: 4,
  socket: 4,
  ahead: 4,
  perKey: 4,
  twoSteps: 2,
};

async function prepare(): Promise<NodeJS.ProcessEnv> {
  const other = createServer((_request, response) => response.end());
  onTestFinished(() => void other.close());
  await once(other.listen(0, '127.0.0.1'), 'listening');
  return { REDIS_PORT: String(await startFakeRedis()), OTHER_URL: `http://127.0.0.1:${(other.address() as AddressInfo).port}` };
}

let served: Promise<Trace> | undefined;
function servedTrace(): Promise<Trace> {
  const args = ['--level=full', 'app.cjs', ...Object.keys(known), ...Object.keys(doubtful), 'batch', 'batchCall'];
  served ??= traceOfRun({ files: projectWith('app.cjs', 'client', 'framework', 'queues'), args, thresholds: anySpeed, prepare });
  return served;
}

const nameOfSpan = ({ strings, spans }: Trace, span: number): string => strings[spans.name[span]];

function requestsOf(trace: Trace, kind: string): readonly number[] {
  const all = Array.from({ length: trace.spans.count }, (_, span) => span);
  return all.filter((span) => trace.spans.kind[span] === spanCode.request && nameOfSpan(trace, span).startsWith(`GET /${kind}/`));
}

/** For each command and call of a kind: whether its owner is right, wrong or unknown. */
function verdictsOf(trace: Trace, kind: string): readonly string[] {
  const ofClient = [...startsOf(trace).keys()].filter((span) => /^\w+ [^/]+\/\w+\/\w+$/.test(nameOfSpan(trace, span)));
  const times = ofClient.map((span) => ({ kind: nameOfSpan(trace, span).split('/')[1], ns: trace.spans.startNs.at(span) }));
  const kindAt = (ns: number) => times.findLast((each) => each.ns <= ns)?.kind;
  const own = [...startsOf(trace).values()].filter(({ span }) => !ofClient.includes(span) && kindAt(trace.spans.startNs.at(span)) === kind);
  return own.map((start) => {
    const owner = ownerOfStart(trace, start);
    const name = nameOfSpan(trace, start.span).split(/[ /]/).at(-1)!.toLowerCase();
    if (owner === null) return 'unknown';
    return nameOfSpan(trace, owner.span).endsWith(` /${kind}/${name}`) ? 'right' : 'wrong';
  });
}

describe('the owner of what a package sends', () => {
  it.each(Object.entries(known))('is known with %s', async (kind, count) => {
    expect(verdictsOf(await servedTrace(), kind)).toEqual(Array(count).fill('right'));
  });

  it.each(Object.entries(doubtful))('is never wrong with %s', async (kind, count) => {
    const verdicts = verdictsOf(await servedTrace(), kind);
    expect(verdicts).toHaveLength(count);
    expect(verdicts).not.toContain('wrong');
  });

  it('is each request that has waited for a batch', async () => {
    const trace = await servedTrace();
    const children = requestsOf(trace, 'batch').map((span) => reportFlow(trace, span).children.map(({ name }) => name));
    expect(children).toEqual(Array(4).fill(['Redis DBSIZE']));
  });

  it('is each request of a batch whose client settles at the end of the body', async () => {
    const trace = await servedTrace();
    const children = requestsOf(trace, 'batchCall').map((span) => reportFlow(trace, span).children.map(({ name }) => name));
    expect(children).toEqual(Array(4).fill([expect.stringMatching(/\/all$/)]));
  });

  it.each(['perKey', 'twoSteps'] as const)('is unknown with %s in a batch function of the user', async (kind) => {
    const files = {
      ...projectWith('app.cjs', 'client', 'framework'),
      ...programFiles('owners', 'queues.cjs'),
      'node_modules/queues/index.js': "module.exports = require('../../queues.cjs');",
    };
    const trace = await traceOfRun({ files, args: ['--level=full', 'app.cjs', 'perKey', 'twoSteps'], thresholds: anySpeed, prepare });
    expect(verdictsOf(trace, kind)).toEqual(Array(doubtful[kind]).fill('unknown'));
  });

  it('is not the request whose function has started a shared queue, and waits above it', async () => {
    const framework = `const { createServer } = require('node:http');
const handle = require('../../handler.cjs');
exports.serve = (pool, count) => {
  const [jobs, finished] = [[], []];
  const work = (job = jobs.shift()) => job && pool.send(job.name, 'key').then(() => finished.push(job) && void work());
  const commit = (all) => pool.send('DBSIZE').then(() => all.map(({ resolve }) => resolve()));
  setInterval(() => finished.length === count && commit(finished.splice(0)), 1).unref();
  const start = () => void setTimeout(() => (jobs.length === count ? work() : start()), 1);
  const ask = (name) => new Promise((resolve) => jobs.push({ name, resolve }) === 1 && start());
  return createServer((request, response) => handle(ask, request, response));
};`;
    const handler = `module.exports = async (ask, request, response) => {
  await ask(request.url.split('/')[2].toUpperCase());
  response.end();
};`;
    const files = { ...projectWith('app.cjs', 'client'), 'node_modules/framework/index.js': framework, 'handler.cjs': handler };
    const trace = await traceOfRun({ files, args: ['--level=full', 'app.cjs', 'bus'], thresholds: anySpeed, prepare });
    expect(verdictsOf(trace, 'bus').slice(0, 4)).toEqual(Array(4).fill('unknown'));
  });

  it('is the job, and not the code that has started its worker', async () => {
    const files = {
      ...projectWith('jobs.cjs', 'client'),
      'node_modules/graphile-worker/package.json': '{ "name": "graphile-worker", "version": "0.17.0" }',
      'node_modules/graphile-worker/dist/worker.js': programFiles('owners', 'worker.cjs')['worker.cjs'],
    };
    const trace = await traceOfRun({ files, args: ['--level=full', 'jobs.cjs'], thresholds: anySpeed, prepare });
    const ofJobs = commandsOf(trace).filter((command) => nameOf(trace, command) !== 'Redis PING');
    const owners = ofJobs.map(({ span }) => ownerOfStart(trace, startsOf(trace).get(span)!));
    expect(owners.map((owner) => owner && nameOfSpan(trace, owner.span))).toEqual(
      ['TTL', 'TYPE'].map((name) => expect.stringContaining(name)),
    );
  });

  it('can be unknown, which only the requests of that time say', async () => {
    const trace = await servedTrace();
    const flows = requestsOf(trace, 'queue').map((span) => reportFlow(trace, span));
    expect(flows.filter(({ unownedCommands, summary }) => unownedCommands! > 0 && summary.includes('can be missing'))).toHaveLength(4);
    expect(describeWork(new TraceIndex(trace), requestsOf(trace, 'queue')[0]).note).toContain('can be missing');
    expect(requestsOf(trace, 'pool').map((span) => reportFlow(trace, span).unownedCommands)).toEqual(Array(4).fill(undefined));
  });
});

describe('the sender of a command', () => {
  const sendersOf = (trace: Trace, kind: string) =>
    requestsOf(trace, kind).flatMap((span) => reportFlow(trace, span).children.map(({ sender }) => sender));

  it('is the method of the package above the client, also in the details and the parts of time', async () => {
    const trace = await servedTrace();
    expect(sendersOf(trace, 'checkout')).toEqual(Array(8).fill({ method: 'Orders.load', package: 'framework' }));
    const [{ label, span }] = ownCallsOf(trace, requestsOf(trace, 'checkout')[0]);
    expect(JSON.stringify(describeSpan(new TraceIndex(trace), span).facts)).toContain('Orders.load · framework');
    expect(label).toMatchObject({ name: 'Orders.load', location: { file: expect.stringContaining('framework/index.js') } });
  });

  it('is known if the pool writes in a tick', async () => {
    expect(sendersOf(await servedTrace(), 'mutex').at(-1)).toEqual({ method: 'send', package: 'framework' });
  });

  it('is not the code that has freed its connection', async () => {
    const trace = await servedTrace();
    const foreign = commandsOf(trace).filter(({ stack, asker, writtenIn }) => stack && trace.tasks.parent[writtenIn] !== asker?.task);
    const queued = foreign.filter(({ asker, writtenIn }) => asker?.task !== writtenIn);
    expect(queued.map((command) => nameOf(trace, command))).not.toEqual([]);
    expect(queued.flatMap((command) => packageSenderOf(trace, command) ?? [])).toEqual([]);
  });
});

describe('a lost update within a package', () => {
  const traceOf = (...args: readonly string[]) => {
    const files = projectWith('count.cjs', 'client', 'counter');
    return traceOfRun({ files, args: ['--level=full', 'count.cjs', ...args], thresholds: anySpeed, prepare });
  };
  const racesOf = async (...args: readonly string[]) =>
    collectFindings(await traceOf(...args)).filter(({ rule }) => rule === 'read-await-write');

  it('leads to a run that includes the package', async () => {
    expect(stepOf(await traceOf())).toMatchObject({ options: ['--include', 'node_modules/counter'], reason: expect.any(String) });
  });

  it('is information, with the option that checks it', async () => {
    const [race, ...others] = await racesOf();
    expect([race.severity, others]).toEqual(['information', []]);
    expect(race.related[0].location).toMatchObject({ file: expect.stringContaining('counter/index.js'), line: 19 });
    expect(translateText(race.suggestion!)).toMatch(/ --include node_modules\/counter$/);
  });

  it('is no finding for requests in sequence on one connection', async () => {
    expect(await racesOf('inTurn')).toEqual([]);
  });
});
