// Finds and probes the exits at which a function can leave without doing its duty, and without passing it on to a closure.

import { runtimeGlobal as G } from '../../model/contract/launch.ts';
import { entryOf } from '../../model/entryOf.ts';
import { type ExitKind, exitKinds } from '../../model/kinds/exitKinds.ts';
import { type DutyProbe, factProbes } from '../../model/source/factProbes.ts';
import { codeOf } from '../../model/vocabulary.ts';
import { forEachChild } from '../children.ts';
import { canBeBlock } from '../declarations.ts';
import { lastSegment } from '../names.ts';
import { closest, contains, type Path, statementOf } from '../paths.ts';
import type { Code } from '../sharedState/statementProbes.ts';
import { type FunctionNode, is, isErased, isFunction, type Node, type NodeOf } from '../syntax.ts';
import type { Walk } from '../walk.ts';

export interface Exit {
  readonly kind: ExitKind;
  /** The statement to blame. */
  readonly at: Path;
  /** The owner of the duty, a closure that has taken it over, or the handler of a rejection. */
  readonly within: Path;
  readonly probe: 'before' | 'end' | 'rejection' | 'handler' | 'finally';
}

export interface Duty {
  readonly exits: readonly Exit[];
  /** By function: the statements that do the duty, or pass it on. */
  readonly carriers: ReadonlyMap<Node, readonly Path[]>;
  /** The expressions that pass it on. */
  readonly handOvers: readonly Path[];
}

export function probeCall(kind: DutyProbe, operands: string): string {
  return `${G}.l(\0,${codeOf(factProbes, kind)},[${operands}])`;
}

/** Calls `visit` for the nodes below `root`, unless it has returned false for a parent. */
export function forEachPath(root: Path, visit: (path: Path) => boolean): void {
  forEachChild(root.node, (node) => {
    const path = { node, parent: root };
    if (!isErased(node) && visit(path)) forEachPath(path, visit);
  });
}

export function functionOf(path: Path): Path | undefined {
  return closest(path.parent, isFunction);
}

export function isReference({ node, parent }: Path): boolean {
  const { property, key, id, computed, shorthand, params } = parent!.node as unknown as Readonly<Record<string, unknown>>;
  if (!is(node, 'Identifier') || id === node || (params as Node[] | undefined)?.includes(node)) return false;
  return computed === true || (property !== node && (key !== node || shorthand === true));
}

/** `uses`: the expressions that do the duty. `more`: further exits. Null if they can't be followed. */
export function findDuty(owner: Path, uses: readonly Path[], more: readonly Exit[] = []): Duty | null {
  const carriers = new Map<Node, Path[]>();
  const paths = new Map<Node, Path>();
  const queue = [...uses];
  for (const use of queue) {
    const within = functionOf(use)!;
    const { body, generator } = within.node as FunctionNode;
    const isInClass = closest(use.parent, (node) => isFunction(node) || node.type === 'ClassBody')!.node !== within.node;
    if (!contains(body, use.node) || generator || isInClass) return null;
    const isNew = !carriers.has(within.node);
    entryOf(carriers, within.node, () => []).push(statementOf(use));
    paths.set(within.node, within);
    if (isNew && within.node !== owner.node) queue.push(...handOversOf(within, owner));
  }
  const exits = [...carriers]
    .flatMap(([node, statements]) => exitsOf(paths.get(node)!, statements, carriers))
    // The duty exists only inside its owner. If that is itself a callback of `then`, the `catch` after it is outside.
    .filter(({ within }) => contains(owner.node, within.node))
    .concat(more);
  return exits.length === 0 ? null : { exits, carriers, handOvers: queue.slice(uses.length) };
}

/** A closure takes the duty over where it is created or, if it has a name, where that is used. */
function handOversOf(closure: Path, owner: Path): readonly Path[] {
  const { node, parent } = closure;
  const id = is(node, 'FunctionDeclaration') ? node.id : is(parent!.node, 'VariableDeclarator') ? parent!.node.id : null;
  if (!is(id, 'Identifier')) return [closure];
  const references: Path[] = [];
  forEachPath(owner, (path) => {
    if (is(path.node, 'Identifier') && path.node.name === id.name && isReference(path)) references.push(path);
    return true;
  });
  return references;
}

function exitsOf(within: Path, statements: readonly Path[], carriers: Duty['carriers']): readonly Exit[] {
  const { body, async } = within.node as FunctionNode;
  const hasDuty = (node: Node | null | undefined): boolean => statements.some((each) => contains(node, each.node));
  const exits: Exit[] = rejectionHandlersOf(within, carriers).map((at) => ({ kind: 'caught', at, within: at, probe: 'handler' }));
  if (!is(body, 'BlockStatement')) return exits;
  const sure = body.body.find((each) => statements.some(({ node }) => node === each));
  let lastCompound: Path | undefined;
  let awaits = false;
  forEachPath(within, (path) => {
    const { node } = path;
    if (isFunction(node) || node.start >= (sure?.end ?? Infinity) || (is(node, 'TryStatement') && hasDuty(node.finalizer))) return false;
    if (path.parent!.node === body && hasDuty(node)) lastCompound = path;
    awaits ||= is(node, 'AwaitExpression') || node.type === 'ThrowStatement';
    const isThrow = node.type === 'ThrowStatement' && !async && !isCaught(path, within);
    if ((isThrow || is(node, 'ReturnStatement')) && !hasDuty(node))
      exits.push({ kind: isThrow ? 'throw' : 'return', at: path, within, probe: 'before' });
    return true;
  });
  if (async && awaits && canBeBlock(within.node as FunctionNode)) exits.push({ kind: 'throw', at: within, within, probe: 'rejection' });
  if (sure === undefined && lastCompound !== undefined && canRunOut(lastCompound.node, statements))
    exits.push({ kind: 'end', at: blamedPart(lastCompound, hasDuty), within, probe: 'end' });
  return exits;
}

/** Whether the code after a statement can be reached with the duty undone. */
function canRunOut(node: Node | null | undefined, statements: readonly Path[]): boolean {
  if (!node) return true;
  if (statements.some((each) => each.node === node) || /^(?:Return|Throw)/.test(node.type)) return false;
  if (is(node, 'BlockStatement')) return node.body.every((each) => canRunOut(each, statements));
  if (is(node, 'IfStatement')) return canRunOut(node.consequent, statements) || canRunOut(node.alternate, statements);
  if (!is(node, 'TryStatement')) return true;
  return canRunOut(node.block, statements) || (is(node.handler, 'CatchClause') && canRunOut(node.handler.body, statements));
}

function blamedPart(path: Path, hasDuty: (node: Node) => boolean): Path {
  const { node } = path;
  return is(node, 'TryStatement') && node.handler && !hasDuty(node.handler) ? { node: node.handler, parent: path } : path;
}

function isCaught(path: Path, within: Path): boolean {
  const found = closest(
    path,
    (node) => node === within.node || (is(node, 'TryStatement') && !!node.handler && contains(node.block, path.node)),
  );
  return found?.node !== within.node;
}

/** For a callback of `then`: the function that gets the error instead, unless that or a later one in the chain carries the duty too. */
function rejectionHandlersOf({ node, parent }: Path, carriers: Duty['carriers']): readonly Path[] {
  let handler: Path | undefined;
  for (let call = parent; call !== undefined && is(call.node, 'CallExpression'); call = call.parent?.parent) {
    const [method, args] = [lastSegment(call.node.callee)?.name, call.node.arguments];
    if (call === parent ? method !== 'then' || args[0] !== node : !is(call.node.callee, 'MemberExpression')) break;
    if (args.some((each) => each !== node && carriers.has(each))) return [];
    const found = method === 'catch' ? args[0] : method === 'then' ? args[1] : undefined;
    if (found !== undefined && isFunction(found)) handler ??= { node: found, parent: call };
    if (!is(call.parent?.node, 'MemberExpression')) break;
  }
  return handler === undefined ? [] : [handler];
}

/** `report` gets the operands `exit, error`, and returns the statement that reports the exit. `id` makes the variables unique. */
export function addExitProbes({ exits, handOvers }: Duty, id: string, walk: Walk, report: (exit: Exit, operands: string) => Code): void {
  for (const [node, own] of Map.groupBy(exits, ({ within }) => within.node)) {
    const [isOver, error] = [`${G}h${id}_${node.start}`, `${G}x${id}_${node.start}`];
    // `var`, so that each call of the function has its own.
    for (const path of handOvers.filter((each) => functionOf(each)!.node === node))
      walk.statements.add('before', statementOf(path), { text: `var ${isOver}=1;`, sites: [] });
    keepCaughtErrors(own[0]!.within, error, walk);
    for (const exit of own) {
      const [parameter] = (node as FunctionNode).params;
      const thrown = exit.probe === 'rejection' ? `[${G}e]` : exit.probe === 'handler' ? listOf(parameter) : error;
      const { text, sites } = report(exit, `${codeOf(exitKinds, exit.kind)},${thrown}`);
      insert(exit, { text: `var ${isOver},${error};try{if(!${isOver}){${text}}}catch{}`, sites }, walk);
    }
  }
}

function listOf(parameter: Node | null | undefined): string {
  return is(parameter, 'Identifier') && /^[\w$]+$/.test(parameter.name) ? `[${parameter.name}]` : '[]';
}

function keepCaughtErrors(within: Path, variable: string, walk: Walk): void {
  forEachPath(within, ({ node }) => {
    if (is(node, 'CatchClause')) walk.edits.insert(node.body.start + 1, `var ${variable}=${listOf(node.param)};`);
    return !isFunction(node);
  });
}

function insert({ at, within, probe }: Exit, code: Code, walk: Walk): void {
  const body = (within.node as FunctionNode).body!;
  const last = is(body, 'BlockStatement') ? body.body.findLast((each) => !isErased(each)) : undefined;
  if (probe === 'before') walk.statements.add('before', at, code);
  else if (probe === 'end') walk.statements.add('after', { node: last!, parent: { node: body, parent: within } }, code);
  else if (probe === 'finally') {
    // Unlike a `catch`, it leaves the place of an uncaught error as it is.
    walk.statements.add('before', at, { text: 'try{', sites: [] });
    walk.statements.add(
      'after',
      { node: (at.parent!.node as NodeOf<'BlockStatement'>).body.findLast((each) => !isErased(each))!, parent: at.parent },
      { ...code, text: `}finally{${code.text}}` },
    );
  } else if (probe === 'rejection') {
    const known = walk.onThrow.get(within.node);
    walk.onThrow.set(within.node, { text: (known?.text ?? '') + code.text, sites: [...(known?.sites ?? []), ...code.sites] });
  } else if (is(body, 'BlockStatement') && last === undefined) walk.edits.insert(body.start + 1, code.text, ...code.sites);
  else walk.statements.addFirst(within, code);
}
