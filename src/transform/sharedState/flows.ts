// Splits a file into flows: a function together with the callbacks that continue it, such as those of `then` and `setTimeout`.

import { withoutReceiver } from '../names.ts';
import { isErrorFirst } from '../parameters.ts';
import { forEachChild, is, isErased, isFunction, type Node } from '../syntax.ts';
import type { Path } from './paths.ts';

export interface Flow {
  readonly root: Path;
  /** In order of evaluation: operands come first. A callback comes after the call that receives it, and before its body. */
  readonly steps: Path[];
}

const stepTypes: ReadonlySet<string> = new Set([
  ...['Identifier', 'MemberExpression', 'OptionalMemberExpression', 'CallExpression', 'AwaitExpression', 'ThisExpression'],
  ...['AssignmentExpression', 'UpdateExpression', 'VariableDeclarator', 'ObjectProperty'],
]);
/** In these, a name can mean something other than the variable that is declared around them. */
const skippedTypes: ReadonlySet<string> = new Set(['WithStatement', 'TSModuleDeclaration', 'TSEnumDeclaration', 'StaticBlock']);

/** Code outside of the bodies of functions is in no flow. */
export function findFlows(program: Node, isLibrary: (node: Node) => boolean): readonly Flow[] {
  const flows: Flow[] = [];
  const visit = (path: Path, flow: Flow | undefined): void => {
    const { node } = path;
    if (skippedTypes.has(node.type) || isErased(node)) return;
    if ('params' in node && isFunction(node)) {
      if (!node.body || isLibrary(node)) return;
      const inner = flow !== undefined && continuesCaller(path) ? flow : { root: path, steps: [] };
      if (inner === flow) flow.steps.push(path);
      else flows.push(inner);
      return visit({ node: node.body, parent: path }, inner);
    }
    const { computed, key, property, operator } = node as { operator?: string; computed?: boolean; key?: Node; property?: Node };
    const visitChild = (child: Node): void => visit({ node: child, parent: path }, node.type === 'ClassBody' ? undefined : flow);
    const callbacks: Node[] = [];
    forEachChild(node, (child) => {
      if ('params' in child) callbacks.push(child);
      else if (computed || child !== (key ?? property)) visitChild(child);
    });
    if (stepTypes.has(node.type) || operator === 'in') flow?.steps.push(path);
    callbacks.forEach(visitChild);
  };
  visit({ node: program, parent: undefined }, undefined);
  return flows;
}

function continuesCaller({ node, parent }: Path): boolean {
  const call = parent?.node;
  if (!isFunction(node) || !is(call, 'CallExpression', 'NewExpression')) return false;
  const name = lastNameOfNode(call.callee);
  if (/^(?:then|setTimeout|setImmediate|nextTick|Promise)$/.test(name)) return true;
  return node.params.length > 1 && isErrorFirst(node, name) && !/^(?:on|use|map|forEach)$/.test(name);
}

/** Whether other code can run at a step. */
export function suspends({ node, parent }: Path): boolean {
  return node.type === 'AwaitExpression' || ('params' in node && is(parent?.node, 'CallExpression'));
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
