// Collects, for each function of a file, the syntax from which the uses of locks are recognized.

import { type CallNode, forEachChild, is, isErased, isFunction, type Node, type NodeOf, unwrap } from '../syntax.ts';

export interface Awaited {
  readonly node: NodeOf<'AwaitExpression'>;
  readonly call: CallNode;
  /** The variable that gets the result; the last one of a pattern. Empty if there is none. */
  readonly handle: string;
  /** Whether the variable is declared here, so that other functions can't use it. */
  readonly isLocal: boolean;
}

/** Only `awaits` excludes nested functions. */
export interface FunctionIndex {
  readonly awaits: Awaited[];
  readonly calls: { readonly node: CallNode; readonly isNested: boolean }[];
  /** Variables that are arguments of a call. */
  readonly passed: Set<string>;
  /** Variables that are returned, stored, or disposed of by `using`. */
  readonly escaped: Set<string>;
  /** Calls in the middle of an optional chain. */
  readonly chained: Set<Node>;
}

/** The first one is for the top-level code. O(nodes × depth of functions). */
export function indexFunctions(program: Node): readonly FunctionIndex[] {
  const all: FunctionIndex[] = [];
  const open: FunctionIndex[] = [];
  const visit = (node: Node, parent: Node): void => {
    if (isErased(node)) return;
    const opens = node === program || isFunction(node);
    if (opens) {
      open.push({ awaits: [], calls: [], passed: new Set(), escaped: new Set(), chained: new Set() });
      all.push(open.at(-1)!);
    }
    addNode(node, parent, open);
    forEachChild(node, (child) => visit(unwrap(child), node));
    if (opens) open.pop();
  };
  visit(program, program);
  return all;
}

function addNode(node: Node, parent: Node, open: readonly FunctionIndex[]): void {
  const own = open.at(-1)!;
  if (is(node, 'Identifier')) addVariable(node, parent, open);
  else if (is(node, 'AwaitExpression')) {
    const call = unwrap(node.argument);
    if (is(call, 'CallExpression')) own.awaits.push({ node, call, handle: boundName(parent), isLocal: is(parent, 'VariableDeclarator') });
  } else if (is(node, 'VariableDeclaration') && node.kind.includes('using')) {
    for (const each of node.declarations) own.escaped.add(boundName(each));
  } else if (is(node, 'CallExpression', 'OptionalCallExpression')) {
    addCall(node, parent, open);
  }
}

function addCall(node: CallNode, parent: Node, open: readonly FunctionIndex[]): void {
  for (const each of open) {
    each.calls.push({ node, isNested: each !== open.at(-1) });
    if (is(parent, 'OptionalMemberExpression', 'OptionalCallExpression')) each.chained.add(node);
  }
}

function addVariable(node: NodeOf<'Identifier'>, parent: Node, open: readonly FunctionIndex[]): void {
  if (is(parent, 'CallExpression', 'OptionalCallExpression', 'NewExpression')) {
    if (unwrap(parent.callee) !== node) for (const each of open) each.passed.add(node.name);
  } else if (isStored(node, parent)) for (const each of open) each.escaped.add(node.name);
}

function isStored(node: Node, parent: Node): boolean {
  if (is(parent, 'AssignmentExpression')) return parent.left !== node;
  if (is(parent, 'VariableDeclarator')) return parent.id !== node;
  return parent.type === 'ArrayExpression' || is(parent, 'ReturnStatement', 'YieldExpression', 'ObjectProperty');
}

function boundName(parent: Node): string {
  const target = is(parent, 'VariableDeclarator') ? parent.id : is(parent, 'AssignmentExpression') ? parent.left : null;
  const last = is(target, 'ArrayPattern') ? target.elements.at(-1) : target;
  return is(last, 'Identifier') ? last.name : '';
}
