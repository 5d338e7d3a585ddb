// Splits a file into flows: a function together with the callbacks that continue it, such as those of `then` and `setTimeout`.

import type { Bindings } from '../bindings.ts';
import { withoutReceiver } from '../names.ts';
import { isErrorFirst } from '../parameters.ts';
import { isWait, type Path } from '../paths.ts';
import { isAwaitUsing } from '../resources.ts';
import { type FunctionNode, is, isFunction, isFunctionType, type Node, type NodeOf } from '../syntax.ts';
import { bodyOf, type IndexedPath, type TreeIndex } from '../treeIndex.ts';

interface FlowFile {
  readonly tree: TreeIndex;
  readonly bindings: Bindings;
  isLibrary(node: Node): boolean;
}

export interface Flow {
  readonly file: FlowFile;
  readonly root: Path;
  /** In order of evaluation: operands come first. A callback comes after the call that receives it, and before its body. */
  readonly steps: IndexedPath[];
  /** The steps that are calls, and those that are assignments. */
  readonly calls: IndexedPath<NodeOf<'CallExpression'>>[];
  readonly assignments: Path[];
  /** The index of the first step that {@link suspends}; infinite if there is none. */
  firstSuspension: number;
}

const stepTypes: ReadonlySet<string> = new Set([
  ...['Identifier', 'MemberExpression', 'OptionalMemberExpression', 'CallExpression', 'AwaitExpression', 'ThisExpression'],
  ...['YieldExpression', 'AssignmentExpression', 'UpdateExpression', 'VariableDeclarator', 'ObjectProperty'],
]);
/** In these, a name can mean something other than the variable that is declared around them. */
const skippedTypes: ReadonlySet<string> = new Set(['WithStatement', 'TSModuleDeclaration', 'TSEnumDeclaration', 'StaticBlock']);

/** Code outside of the bodies of functions is in no flow. */
export function findFlows(file: FlowFile): readonly Flow[] {
  const flows: Flow[] = [];
  const visitFunction = (path: IndexedPath<FunctionNode>, flow: Flow | undefined): void => {
    const body = bodyOf(path);
    if (body === undefined || file.isLibrary(path.node)) return;
    const inner =
      flow !== undefined && continuesCaller(path)
        ? flow
        : { file, root: path, steps: [], calls: [], assignments: [], firstSuspension: Infinity };
    if (inner === flow) addStep(path, flow);
    else flows.push(inner);
    visit(body, inner);
  };
  const visit = (path: IndexedPath, flow: Flow | undefined): void => {
    const { type } = path;
    if (path.isErased || skippedTypes.has(type)) return;
    if (isFunctionType(type)) return visitFunction(path as IndexedPath<FunctionNode>, flow);
    const inner = type === 'ClassBody' ? undefined : flow;
    let callback: IndexedPath | undefined;
    for (let child = path.firstChild; child !== undefined; child = child.nextSibling) {
      if (isFunctionType(child.type)) callback ??= child;
      else if (child.type !== 'Identifier') visit(child, inner);
      else if (!isPropertyName(child.node, path.node)) inner?.steps.push(child);
    }
    if (stepTypes.has(type) || (type === 'BinaryExpression' && (path.node as NodeOf<typeof type>).operator === 'in')) addStep(path, flow);
    if (type === 'BlockStatement' || type === 'ForOfStatement' || type === 'ForStatement') addDisposals(path, flow);
    for (; callback !== undefined; callback = callback.nextSibling) if (isFunctionType(callback.type)) visit(callback, inner);
  };
  visit(file.tree.root, undefined);
  return flows;
}

function addStep(path: IndexedPath, flow: Flow | undefined): void {
  if (flow === undefined) return;
  flow.steps.push(path);
  if (path.type === 'CallExpression') flow.calls.push(path as Flow['calls'][number]);
  else if (path.type === 'AssignmentExpression') flow.assignments.push(path);
  else if (flow.firstSuspension === Infinity && suspends(path)) flow.firstSuspension = flow.steps.length - 1;
}

/** A declaration with `await using` is a step at the end of its block or loop, where its disposal is awaited. */
function addDisposals({ firstChild }: IndexedPath, flow: Flow | undefined): void {
  for (let child = firstChild; child !== undefined; child = child.nextSibling)
    if (child.type === 'VariableDeclaration' && isAwaitUsing(child.node)) addStep(child, flow);
}

function isPropertyName(identifier: Node, parent: Node): boolean {
  const named = parent as { readonly computed?: boolean; readonly key?: Node; readonly property?: Node };
  return named.computed === false && identifier === (named.property ?? named.key);
}

function continuesCaller({ node, parent }: Path): boolean {
  const call = parent?.node;
  if (!isFunction(node) || !is(call, 'CallExpression', 'NewExpression')) return false;
  const name = lastNameOfNode(call.callee);
  if (/^(?:then|setTimeout|setImmediate|nextTick|Promise)$/.test(name)) return true;
  return node.params.length > 1 && isErrorFirst(node, name) && !/^(?:on|use|map|forEach)$/.test(name);
}

/** Whether other code can run at a step. */
export function suspends(path: Path): boolean {
  return isWait(path) || isAwaitUsing(path.node) || (isFunction(path.node) && is(path.parent?.node, 'CallExpression'));
}

/** `c` for `a.b.c`; empty if an expression doesn't end with a name. */
export function lastNameOfNode(expression: Node | undefined): string {
  const node = expression && withoutReceiver(expression);
  if (is(node, 'Identifier')) return node.name;
  if (is(node, 'PrivateName')) return `#${node.id.name}`;
  return is(node, 'MemberExpression', 'OptionalMemberExpression') && !node.computed ? lastNameOfNode(node.property) : '';
}

/** The object whose method is called. */
export function receiverOf(callee: Node): Node | undefined {
  const node = withoutReceiver(callee);
  return is(node, 'MemberExpression') ? node.object : undefined;
}

/** `log` for a function, `.log` for a method. */
export function calledAs({ node, parent }: Path): string {
  if (is(node, 'FunctionDeclaration')) return node.id?.name ?? '';
  if (is(node, 'ClassMethod', 'ClassPrivateMethod', 'ObjectMethod')) return `.${lastNameOfNode(node.key)}`;
  if (is(parent?.node, 'ObjectProperty', 'ClassProperty')) return `.${lastNameOfNode(parent.node.key)}`;
  return is(parent?.node, 'VariableDeclarator') ? lastNameOfNode(parent.node.id) : '';
}

/** See {@link calledAs}. Empty for anything but a call. */
export function qualifiedCallee(node: Node): string {
  return is(node, 'CallExpression') ? (receiverOf(node.callee) ? '.' : '') + lastNameOfNode(node.callee) : '';
}
