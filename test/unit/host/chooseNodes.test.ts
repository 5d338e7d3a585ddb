// The criteria by which `--instances auto` ranks the classes and factories of drawn surveys.

import { expect, it } from 'vitest';
import { chooseNodes } from '../../../src/host/survey/chooseNodes.ts';
import type { Candidate, Visit } from '../../../src/model/trace/survey.ts';

function make(name: string, fields: Partial<Candidate> = {}): Candidate {
  return { name, isClass: true, isStream: false, owner: undefined, creator: undefined, packageFolder: '', ...fields };
}

/** Each step is caused by the one before it. */
function chain(...steps: readonly (readonly [Candidate | undefined, Partial<Visit>?])[]): readonly Visit[] {
  const visits: Visit[] = [];
  const plain = { site: 1, origin: undefined, isBirth: false, isLater: false, isAsync: false, hasContent: true, port: 0 };
  const call = { callSite: 0, hasAnswered: false };
  for (const [candidate, fields] of steps)
    visits.push({ ...plain, ...call, candidate, cause: visits.at(-1), packageFolder: candidate?.packageFolder ?? '', ...fields });
  return visits;
}

const later = { isLater: true };

it('the streams of a package yield to the instances that have made them', () => {
  const towns = [make('Town'), make('Town')];
  const [a, b] = towns.map((creator) => make('Pipe', { creator, isStream: true, packageFolder: 'pipes' }));
  const visits = [...towns.flatMap((town) => chain([town])), ...chain([a], [b, later], [a, later])];
  expect(chooseNodes(visits).chosen).toEqual({ instances: ['Town'], include: [] });
});

it('a class is reached by its server, although a framework awaits before the handler', () => {
  const route = make('Route', { packageFolder: 'web' });
  const visits = [1, 2].flatMap((port) => chain([undefined, { port }], [route, later], [make('Town')]));
  expect(chooseNodes(visits).chosen?.instances).toEqual(['Town']);
});

it('the calls of a factory are actors if they write to each other, but not if they only call back their creators', () => {
  const first = make('hire', { isClass: false });
  const second = make('hire', { isClass: false, creator: first });
  expect(chooseNodes(chain([first, later], [second, later])).chosen?.instances).toEqual(['hire']);
  expect(chooseNodes(chain([second, later], [first, later])).chosen).toBeUndefined();
});

/** One visit to the caller, which calls each of the others from each of the sites. */
function rounds(caller: Candidate, others: readonly Candidate[], ...sites: readonly Partial<Visit>[]): readonly Visit[] {
  const [cause] = chain([caller]);
  return [cause, ...sites.flatMap((site) => others.flatMap((other) => chain([other, { cause, ...site }])))];
}

it('objects that others only use are no cluster with them, and are not offered as one', () => {
  const tools = [make('Tool'), make('Tool')];
  const visits = [make('Smith'), make('Smith')].flatMap((smith) => tools.flatMap((tool) => chain([smith, later], [tool])));
  expect(chooseNodes(visits)).toEqual({ chosen: undefined, runnersUp: [] });
});

it('calls to all instances of a class are only offered as a cluster, unless a second round follows their answers', () => {
  const [chair, members] = [make('Chair'), [make('Member'), make('Member')]];
  const choice = { instances: ['Chair', 'Member'], include: [] };
  expect(chooseNodes(rounds(chair, members, { callSite: 1 }, { callSite: 2 }))).toEqual({ chosen: undefined, runnersUp: [choice] });
  expect(chooseNodes(rounds(chair, members, { callSite: 1 }, { callSite: 2, hasAnswered: true })).chosen).toEqual(choice);
});

it('an object whose parts call it back later is only offered as a cluster with them', () => {
  const table = make('Table');
  const visits = [1, 2].flatMap(() => chain([table], [make('Cell', { creator: table })], [table, later]));
  expect(chooseNodes(visits)).toEqual({ chosen: undefined, runnersUp: [{ instances: ['Cell', 'Table'], include: [] }] });
});

it('several factories are a cluster only if the messages of their circle have text', () => {
  const [retry, limit] = ['retry', 'limit'].map((name) => make(name, { isClass: false }));
  const circle = (hasContent: boolean) => chain([retry], [limit, { ...later, hasContent }], [retry, { ...later, hasContent }]);
  expect([true, false].map((each) => chooseNodes(circle(each)).chosen?.instances)).toEqual([['limit', 'retry'], undefined]);
});

it('a clock that queues the messages of the nodes is no node', () => {
  const [world, a, b] = [make('World'), make('Town'), make('Town')];
  const visits = [
    [a, b],
    [b, a],
  ].flatMap(([from, to]) => {
    const [tick, step] = chain([world, later], [from, { hasContent: false }]);
    const queued = chain([world, { cause: step, origin: step, site: 2 }]);
    return [tick, step, ...queued, ...chain([to], [to, { origin: step }])];
  });
  expect(chooseNodes(visits).chosen?.instances).toEqual(['Town']);
});

it('classes with servers count together, but not with a class that they only use', () => {
  const clock = make('Clock');
  const towns = [1, 2].flatMap((port) => chain([make('Town'), { port }], [clock, { site: 2 }]));
  expect(chooseNodes(towns).chosen?.instances).toEqual(['Town']);
  expect(chooseNodes([...towns, ...chain([make('Capital'), { port: 3, site: 3 }])]).chosen?.instances).toEqual(['Capital', 'Town']);
});

it('a function that another has started through a third one is no peer of it', () => {
  const main = make('main', { isClass: false });
  const work = make('work', { isClass: false, creator: make('join', { isClass: false, creator: main }) });
  expect(chooseNodes(chain([main], [work, later], [main, later])).chosen).toBeUndefined();
});

it('one direction is enough only among instances that were made together, and the choice is then presumed', () => {
  const [maker] = chain([make('Parser')]);
  const calls = (causes) => {
    const nodes = [make('Town'), make('Town')];
    const births = nodes.flatMap((node, at) => chain([node, { isBirth: true, cause: causes[at] }]));
    return chooseNodes([...new Set([maker, ...causes]), ...births, ...chain([nodes[0]], [nodes[1]])]);
  };
  expect(calls([maker, maker])).toMatchObject({ chosen: { instances: ['Town'] }, isPresumed: true });
  expect(calls([maker, { ...maker, site: 2, cause: maker }]).chosen).toBeUndefined();
});

it('the objects of a package are a cluster only if the messages of their circle arrive later', () => {
  const [a, b] = [1, 2].map(() => make('Schema', { packageFolder: 'schemas' }));
  const circle = (isLater) => chooseNodes(chain([a], [b, { isLater }], [a, { isLater }]));
  expect([circle(true), circle(false).chosen]).toEqual([
    { chosen: { instances: ['Schema'], include: ['schemas'] }, runnersUp: [] },
    undefined,
  ]);
});

it('single objects of two classes that call each other without a text are only offered', () => {
  const [queue, disk] = [make('Queue'), make('Disk')];
  const step = { ...later, hasContent: false };
  expect(chooseNodes(chain([queue], [disk, step], [queue, step]))).toMatchObject({ chosen: undefined, runnersUp: [{}] });
});

it('a factory whose calls each get the requests of a server is only offered', () => {
  const visits = [1, 2].flatMap((port) => chain([make('header', { isClass: false }), { port }]));
  expect(chooseNodes(visits)).toEqual({ chosen: undefined, runnersUp: [{ instances: ['header'], include: [] }] });
});
