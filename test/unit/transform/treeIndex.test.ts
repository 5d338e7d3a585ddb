// The index from which the analyses read the nodes of a file.

import { expect, it } from 'vitest';
import { parse } from '../../../src/transform/parse.ts';
import { type IndexedPath, inSubtree, TreeIndex, withoutSubtrees } from '../../../src/transform/treeIndex.ts';

const source = 'a(new B(c())); const run = () => d(e()); f(); declare class G extends H {}';
const tree = new TreeIndex(parse(source, 'program.ts', 'module'));
const textsOf = (paths: readonly IndexedPath[]) => paths.map(({ node }) => source.slice(node.start, node.end));

it('nodes of several types are listed together, parents first', () => {
  expect(textsOf(tree.all('NewExpression', 'CallExpression'))).toEqual(['a(new B(c()))', 'new B(c())', 'c()', 'd(e())', 'e()', 'f()']);
});

it('the subtree of a function has exactly the nodes that it owns', () => {
  const [run] = tree.all('Function');
  const names = tree.all('Identifier');
  expect(textsOf(inSubtree(names, run))).toEqual(['d', 'e']);
  expect(textsOf(names.filter(({ owner }) => owner === run))).toEqual(['d', 'e']);
});

it('a skipped node takes its descendants with it', () => {
  const kept = withoutSubtrees(tree.all('Function', 'NewExpression', 'CallExpression'), ({ type }) => type !== 'CallExpression');
  expect(textsOf(kept)).toEqual(['a(new B(c()))', 'f()']);
});

it('everything in an ambient declaration is erased', () => {
  expect(textsOf(tree.all('Identifier').filter(({ isErased }) => isErased))).toEqual(['G', 'H']);
});

it('a tree that is deeper than the call stack is indexed', () => {
  const deep = new TreeIndex(parse(`a${'.b'.repeat(20_000)}`, 'program.js', 'module'));
  expect(deep.all('MemberExpression').length).toBe(20_000);
});
