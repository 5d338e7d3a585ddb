// Finds the names to offer for `--instances` and `--node-state` in the files of a program. The launcher calls it after a run.

import { attempt } from '../../model/attempt.ts';
import { canChoose } from '../../model/contract/chosenFields.ts';
import { isRoleName } from '../../model/source/factProbes.ts';
import { maxValueFields } from '../../model/trace/nodes.ts';
import type { SourceHints, SourceText } from '../../model/trace/sourceHints.ts';
import { parse } from '../parse.ts';
import { findChanges } from '../state/followedState.ts';
import { lastName, type Write } from '../state/writes.ts';
import { is, unwrap } from '../syntax.ts';
import { type IndexedPath, inSubtree, TreeIndex } from '../treeIndex.ts';
import { findLikelyNodes, findParties, guessNode, guessUnnamedNode, type Party } from './likelyNodes.ts';
import { findMakers, type ParsedFile } from './makers.ts';
import { findPackageActors } from './packageActors.ts';
import { findPipedNode } from './pipedNodes.ts';
import { findTaggedStates } from './taggedStates.ts';

const startsAsObject = /\bthis\.(\w+) ?= ?(?:[\w.]+ (?:\|\||\?\?) )?[{[]/g;

/** A file that does not parse is left out. */
export function findSourceHints(texts: readonly SourceText[]): SourceHints {
  const files = texts.flatMap(
    ({ path, source }) => attempt(() => ({ path, source, tree: new TreeIndex(parse(source, path, 'unambiguous')) })) ?? [],
  );
  const makers = findMakers(files);
  const parties = findParties(makers);
  const nodes = findLikelyNodes(parties);
  const actors = nodes.length > 0 ? undefined : files.map(({ tree }) => findPackageActors(tree)).find(Boolean);
  const guess = nodes.length > 0 ? '' : (guessNode(parties)?.maker.name ?? guessUnnamedNode(makers)?.name ?? '');
  const piped = nodes.length > 0 ? undefined : findPipedNode(files, makers);
  const instances = piped === undefined ? nodes.map(({ maker }) => maker.name) : [piped];
  return { instances, include: '', guess, ...actors, ...findStates(files, nodes) };
}

function findStates(files: readonly ParsedFile[], nodes: readonly Party[]): Pick<SourceHints, 'role' | 'changed'> {
  const writes = new Map(files.map((file) => [file, findChanges(file.tree)]));
  const tagged = findTaggedStates(
    files.map(({ tree }) => tree),
    new Set([...writes.values()].flat().map(lastName)),
  );
  const objects = new Set(files.flatMap(({ source }) => Array.from(source.matchAll(startsAsObject), ([, name]) => name)));
  for (const name of tagged) objects.add(name.split('.')[0]);
  const changes = new Map(
    files.map((file) => [file, writes.get(file)!.filter((write) => isShown(write) && !objects.has(lastName(write)))]),
  );
  const ofNodes = nodes
    .flatMap(({ members }) => members.flatMap(({ code }) => code))
    .flatMap(({ path, file }) => changes.get(file)!.filter((write) => inSubtree([write.path as IndexedPath], path).length > 0));
  const names = [...tagged, ...new Set([...ofNodes, ...[...changes.values()].flat()].map(lastName))];
  const roles = ofNodes.filter(({ value }) => !is(value, 'CallExpression')).map(lastName);
  return {
    role:
      [/role$/i, /^_?(?:current|node|server)?_?(?:state|phase|status)$/i].flatMap((word) => roles.filter((name) => word.test(name)))[0] ??
      tagged.find(isRoleName) ??
      '',
    changed: names.sort((a, b) => Number(isRoleName(b)) - Number(isRoleName(a))).slice(0, maxValueFields),
  };
}

/** A timer, a collection or a callback would have the value `?`, and so would a field that is only ever cleared. */
function isShown(write: Write): boolean {
  const type = write.value ? unwrap(write.value).type : '';
  const name = lastName(write);
  const mayBeScalar = isRoleName(name) || !(/Function|New|Null/.test(type) || /timer|timeout|interval|^exports$|^prototype$/i.test(name));
  return mayBeScalar && !/Object|Array|Function|Class/.test(type) && canChoose('stateFields', [name]);
}
