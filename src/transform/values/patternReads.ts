// Plans the probes of the elements of shared memory that an object pattern may read. They follow the pattern.
//
//   const { 0: a } = cells           patternElement(site,[cells],[0],[a])     a read of that element
//   const { ...a } = cells           patternElement(site,[cells],,[a,[0]])    a possible read of any element
//   ({ 0: a }) => …                  patternElement(site,,,[a])               if `a` is a number, a possible read of any shared memory
//
// An array pattern needs none, because it uses the iterator of the view: see tracer/sources/memoryMethods.ts.

import { literalOperand, memberOperand, operandOf } from '../operands.ts';
import type { Path } from '../paths.ts';
import { is, type Node, type NodeOf } from '../syntax.ts';
import { type Context, type LateText, probe } from './region.ts';

/** Its parts are operands. Each is undefined if no probe can read it. */
interface ElementRead {
  readonly node: Node;
  readonly source: string | undefined;
  readonly key: string | undefined;
  readonly value: string | undefined;
}

/** `source`: what the pattern takes apart, if that is an expression whose variables the pattern can't change. */
export function patternProbes(pattern: Node, source: Node | undefined, at: Path, { region }: Context): readonly LateText[] {
  const isExact = !mayRunCode(pattern);
  return readsIn(pattern, isExact ? operandOf(source, at) : undefined, at).map((read) => {
    // Only with a source is the probe sure to be in the scope of the key.
    const operands = [read.source, read.source && read.key, read.value].map((operand) => operand ?? 'void 0');
    const site = region.site('{ … }', read.node);
    return () => `${probe('checksMemory')}(\0)&&${probe('patternElement')}(${site},${operands})`;
  });
}

/** A default value or a computed key could take or release a lock between the read and its probe. */
function mayRunCode(node: Node | null): boolean {
  if (is(node, 'AssignmentPattern')) return !isPlain(node.right) || mayRunCode(node.left);
  if (is(node, 'ObjectProperty')) return !isPlain(node.key) || mayRunCode(node.value);
  if (is(node, 'ObjectPattern')) return node.properties.some(mayRunCode);
  return is(node, 'ArrayPattern');
}

function isPlain(node: Node): boolean {
  if (is(node, 'BinaryExpression')) return isPlain(node.left) && isPlain(node.right);
  return is(node, 'Identifier', 'NumericLiteral', 'StringLiteral');
}

function readsIn(node: Node | null | undefined, source: string | undefined, at: Path): readonly ElementRead[] {
  if (is(node, 'AssignmentPattern')) return readsIn(node.left, undefined, at);
  if (is(node, 'RestElement')) return readsIn(node.argument, undefined, at);
  if (is(node, 'ArrayPattern')) return node.elements.flatMap((element) => readsIn(element, undefined, at));
  if (!is(node, 'ObjectPattern')) return [];
  return node.properties.flatMap((property) => {
    if (is(property, 'ObjectProperty')) return readsOfProperty(property, source, at);
    const firstCopied = memberOperand(operandOf((property as NodeOf<'RestElement'>).argument, at), literalOperand(0));
    return [{ node: property, source, key: undefined, value: firstCopied }];
  });
}

function readsOfProperty(property: NodeOf<'ObjectProperty'>, source: string | undefined, at: Path): readonly ElementRead[] {
  const name = !property.computed && is(property.key, 'Identifier') ? property.key.name : undefined;
  const key = name === undefined ? operandOf(property.key, at) : literalOperand(name);
  const inner = readsIn(property.value, memberOperand(source, key), at);
  const isName = name !== undefined || (is(property.key, 'StringLiteral') && Number.isNaN(Number(property.key.value)));
  if (isName) return inner;

  const target = is(property.value, 'AssignmentPattern') ? property.value.left : property.value;
  // Nobody takes a number apart, so such a pattern counts only if its source is known to be a view.
  const value = is(target, 'ObjectPattern', 'ArrayPattern') ? '[]' : operandOf(target, at);
  return [{ node: property, source, key, value }, ...inner];
}
