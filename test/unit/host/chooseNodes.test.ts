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
  for (const [candidate, fields] of steps)
    visits.push({ ...plain, candidate, cause: visits.at(-1), packageFolder: candidate?.packageFolder ?? '', ...fields });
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

it('objects that others only use are no cluster with them', () => {
  const tools = [make('Tool'), make('Tool')];
  const visits = [make('Smith'), make('Smith')].flatMap((smith) => tools.flatMap((tool) => chain([smith, later], [tool])));
  expect(chooseNodes(visits)).toEqual({ chosen: undefined, runnersUp: [{ instances: ['Smith', 'Tool'], include: [] }] });
});
