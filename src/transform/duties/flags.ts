// Probes the flags that a function tests, sets and later resets: a variable, a field, a counter, or a key in a set.

import { runtimeGlobal as G } from '../../model/contract/launch.ts';
import { entryOf } from '../../model/entryOf.ts';
import { declaredNames } from '../declarations.ts';
import { closest, contains, exitOf, type Path, reaches, statementOf } from '../paths.ts';
import { scopeOf } from '../scopes.ts';
import { type FunctionNode, is, isFunction, type Node, type NodeOf, unwrap } from '../syntax.ts';
import { type IndexedPath, inSubtree, type TreeIndex } from '../treeIndex.ts';
import type { Walk } from '../walk.ts';
import { addExitProbes, type Exit, findDuty, forEachPath, functionOf, probeCall } from './exits.ts';

interface Use {
  readonly path: IndexedPath;
  /** The variable or field. */
  readonly target: Node;
  /** Of an entry in a set, a map or an object. */
  readonly key: Node | undefined;
}

interface Change extends Use {
  /** `up` and `down` are those of a counter. `word` is a string, which can be either state. */
  readonly step: 'set' | 'reset' | 'up' | 'down' | 'word';
}

/** Of one name, without its object, so that `this.busy` and `self.busy` are the same. */
interface Flag {
  readonly changes: Change[];
  readonly tests: Use[];
}

const methods: Readonly<Record<string, Change['step']>> = { add: 'set', set: 'set', delete: 'reset', clear: 'reset' };

/** The types of the nodes that can change or test a flag. */
export const flagTypes = [
  'AssignmentExpression',
  'UpdateExpression',
  'UnaryExpression',
  'CallExpression',
  'IfStatement',
  'WhileStatement',
] as const;

export class Flags {
  readonly #walk: Walk;
  readonly #wrapped = new Set<Node>();
  readonly #flags = new Map<string, Flag>();

  constructor(walk: Walk) {
    this.#walk = walk;
  }

  /** To be called for each node with one of the {@link flagTypes}, in the order of the source. */
  add(path: IndexedPath): void {
    const { node } = path;
    const change = changeAt(path);
    if (change !== undefined) this.#flagOf(change)?.changes.push(change);
    if (!is(node, 'IfStatement', 'WhileStatement')) return;
    const visit = (part: Node): void => {
      const inner = unwrap(part);
      if (is(inner, 'UnaryExpression')) visit(inner.argument);
      else if (is(inner, 'LogicalExpression', 'BinaryExpression')) for (const side of [inner.left, inner.right]) visit(side);
      else {
        const { target, key } = is(inner, 'CallExpression') ? entryAt(inner.callee, inner.arguments[0]) : placeAt(inner);
        const test = { path, target, key };
        this.#flagOf(test)?.tests.push(test);
      }
    };
    visit(node.test);
  }

  #flagOf({ target }: Use): Flag | undefined {
    const name = nameOf(target);
    return name === '' ? undefined : entryOf(this.#flags, name, () => ({ changes: [], tests: [] }));
  }

  addProbes(): void {
    for (const flag of this.#flags.values()) {
      // Finding the pairs takes quadratic time.
      if (flag.tests.length === 0 || flag.changes.length > 100) continue;
      let name: number | undefined;
      const siteOfName = (): number => (name ??= this.#walk.edits.site('call', nameOf(flag.changes[0]!.target), flag.changes[0]!.target));
      for (const change of flag.changes) if (change.step !== 'reset' && change.step !== 'down') this.#probeSet(change, flag, siteOfName);
      if (name === undefined) continue;
      for (const use of flag.changes) this.#probeUse(use, 'flagChanged', name);
      for (const use of flag.tests) this.#probeUse(use, 'flagTested', name);
    }
  }

  #probeSet(set: Change, { changes, tests }: Flag, siteOfName: () => number): void {
    const walk = this.#walk;
    const { owner } = set.path;
    const text = ({ target }: Use): string => walk.source.slice(target.start, target.end);
    if (owner === undefined) return;
    const opposite = set.step === 'up' ? 'down' : set.step === 'word' ? 'word' : 'reset';
    const later = changes.filter(({ path }) => contains(owner.node, path.node) && path.node.start > set.path.node.end);
    const resets = later.filter(
      ({ step, path }) => (step === opposite || step === 'reset') && (path.owner?.node !== owner.node || reaches(set.path, path)),
    );
    const isTransition = set.step === 'word' && resets.every(({ path }) => isInOwnBranch(path, set.path) && isInOwnBranch(set.path, path));
    if (resets.length === 0 || isTransition || isLocal(set, owner)) return;
    const checks = tests.filter((test) => guards(test, set, owner, walk.source));
    if (checks.length === 0) return;
    const awaits = awaitsIn(owner, walk.tree);
    if (isResult(set, checks, owner, awaits)) return;
    const paths = resets.map(({ path }) => path);
    // One `try` per function, because those of two flags would not nest.
    const thrown = this.#wrapped.has(owner.node) ? [] : thrownPast(set.path, paths, owner);
    if (thrown.length > 0) this.#wrapped.add(owner.node);
    const duty = findDuty(owner, paths, thrown);
    if (duty === null) return;
    const state = `${G}f${set.path.node.start}`;
    const site = walk.edits.site('call', text(set), set.path.node);
    walk.statements.add('before', statementOf(set.path), { text: `try{var ${state}=[${this.#operandsOf(set)}]}catch{}`, sites: [] });
    for (const path of paths) walk.statements.add('before', statementOf(path), { text: `try{if(${state})${state}=0}catch{}`, sites: [] });
    const isMeantToStay = paths.every((path) => isRollback(path, owner, awaits));
    const exits = duty.exits
      .filter(({ at, probe }) => probe !== 'before' || at.node.start > set.path.node.start)
      .filter(({ kind }) => !isMeantToStay || kind === 'throw');
    addExitProbes({ ...duty, exits }, `f${set.path.node.start}`, walk, (exit, operands) => ({
      text: `if(${state}){${probeCall('flagLeft', `\0,${operands},\0,${state}[0],${state}[1],${Number(set.step === 'up')},${set.step === 'word' ? set.path.node.start : -1}`)};${state}=0}`,
      sites: [walk.edits.site('call', text(set), exit.at.node), siteOfName(), site],
    }));
  }

  #probeUse(use: Use, kind: 'flagChanged' | 'flagTested', name: number): void {
    const { edits, statements } = this.#walk;
    const { node } = use.path;
    // A loop waits in its body.
    const body = is(node, 'WhileStatement') ? { node: node.body, parent: use.path } : undefined;
    const first =
      body !== undefined && is(body.node, 'BlockStatement') ? body.node.body[0] && { node: body.node.body[0], parent: body } : body;
    const statement = first ?? statementOf(use.path);
    const scope = closest(use.path, (each) => isFunction(each) || /^Class|^StaticBlock|^TSModule/.test(each.type));
    if (
      scope === undefined
        ? !is(statement.node, 'ExpressionStatement', 'IfStatement')
        : !isFunction(scope.node) || !contains(scope.node.body, node)
    )
      return;
    const code = {
      text: probeCall(kind, `\0,${this.#operandsOf(use)},${node.start}`),
      sites: [edits.site('call', nameOf(use.target), node), name],
    };
    statements.add('before', statement, statements.statement(code));
  }

  /** `owner, key`. Only variables are read, because anything else may run a getter. */
  #operandsOf({ target, key, path }: Use): string {
    const operand = (node: Node | undefined): string => {
      if (is(node, 'ThisExpression')) return 'this';
      return is(node, 'Identifier') && /^[\w$]+$/.test(node.name) && scopeOf(node.name, path) !== undefined ? node.name : 'null';
    };
    return `${operand(is(target, 'MemberExpression') ? target.object : undefined)},${operand(key)}`;
  }
}

/** A synchronous function has no probe for its errors. The rest of its body gets one if that declares nothing for the code before it. */
function thrownPast(set: Path, resets: readonly Path[], owner: Path): readonly Exit[] {
  const at = statementOf(set);
  const { body, async } = owner.node as FunctionNode;
  if (async || !is(body, 'BlockStatement') || at.parent!.node !== body || !resets.some((each) => statementOf(each).parent!.node === body))
    return [];
  const rest = body.body.filter(({ start }) => start > at.node.start);
  const before = new Set<string>();
  forEachPath(owner, ({ node }) => {
    if (is(node, 'Identifier')) before.add(node.name);
    return node.start < at.node.start;
  });
  const isSafe = rest.every((each) => !is(each, 'FunctionDeclaration') && declaredNames(each).every((name) => !before.has(name)));
  return isSafe ? [{ kind: 'throw', at, within: owner, probe: 'finally' }] : [];
}

function nameOf(target: Node): string {
  const last = is(target, 'MemberExpression') && !target.computed ? target.property : target;
  return is(last, 'Identifier') ? last.name : is(last, 'PrivateName') ? `#${last.id.name}` : '';
}

function placeAt(node: Node): Pick<Use, 'target' | 'key'> {
  return is(node, 'MemberExpression') && node.computed ? { target: node.object, key: node.property } : { target: node, key: undefined };
}

function entryAt(callee: Node, key: Node | undefined): Pick<Use, 'target' | 'key'> {
  return { target: is(callee, 'MemberExpression') ? callee.object : callee, key };
}

function changeAt(path: IndexedPath): Change | undefined {
  const { node } = path;
  if (is(node, 'UpdateExpression')) return { path, ...placeAt(node.argument), step: node.operator === '++' ? 'up' : 'down' };
  if (is(node, 'UnaryExpression')) return node.operator === 'delete' ? { path, ...placeAt(node.argument), step: 'reset' } : undefined;
  if (is(node, 'CallExpression')) {
    const method = is(node.callee, 'MemberExpression') ? nameOf(node.callee) : '';
    return Object.hasOwn(methods, method) ? { path, ...entryAt(node.callee, node.arguments[0]), step: methods[method]! } : undefined;
  }
  if (!is(node, 'AssignmentExpression')) return undefined;
  const value = unwrap(node.right);
  const isFalsy =
    is(value, 'NullLiteral') ||
    (is(value, 'Identifier') && value.name === 'undefined') ||
    (is(value, 'BooleanLiteral', 'NumericLiteral') && !value.value);
  const step =
    node.operator === '+=' ? 'up' : node.operator === '-=' ? 'down' : isFalsy ? 'reset' : is(value, 'StringLiteral') ? 'word' : 'set';
  const { target, key } = placeAt(node.left);
  return { path, target, key, step };
}

/**
 * A flag is set before the work that it stands for. A computed value that is stored after the check and an `await` is a result, unless the
 * function then awaits it.
 */
function isResult({ path: { node }, target }: Change, checks: readonly Use[], owner: Path, awaits: Awaits): boolean {
  if (!is(node, 'AssignmentExpression') || is(unwrap(node.right), 'BooleanLiteral', 'NumericLiteral', 'StringLiteral')) return false;
  const check = checks.findLast(({ path }) => contains(owner.node, path.node))?.path.node ?? owner.node;
  // A check that turns calls away, or lets them wait, may have awaits of its own.
  const checkedAt = contains(check, node) ? check.start : check.end;
  const isPending = awaits.some(({ start, argument }) => start > node.end && nameOf(placeAt(unwrap(argument)).target) === nameOf(target));
  return !isPending && awaits.some(({ start, end }) => start > checkedAt && end <= node.end);
}

/** Whether the reset takes the change back after a failure: in a `catch` block, or in a branch that gives up before further work. */
function isRollback(reset: Path, owner: Path, awaits: Awaits): boolean {
  if (functionOf(reset)?.node !== owner.node) return false;
  for (let at = reset; at.node !== owner.node; at = at.parent!) {
    const { node } = at.parent!;
    if (is(node, 'CatchClause')) return true;
    if (is(node, 'IfStatement') && at.node !== node.test && exitOf(at.node) !== undefined && awaits.some(({ start }) => start > node.end))
      return true;
  }
  return false;
}

type Awaits = readonly NodeOf<'AwaitExpression'>[];

function awaitsIn(owner: IndexedPath, tree: TreeIndex): Awaits {
  return inSubtree(tree.all('AwaitExpression'), owner).flatMap((path) => (path.owner === owner ? path.node : []));
}

/** Two words that are each assigned under their own condition are states, and neither undoes the other. */
function isInOwnBranch(path: Path, other: Path): boolean {
  return closest(path, (node) => /^(?:IfStatement|SwitchCase)$/.test(node.type) && !contains(node, other.node)) !== undefined;
}

/** Each call has its own. */
function isLocal({ target, path }: Use, owner: Path): boolean {
  return (
    is(target, 'Identifier') &&
    contains(owner.node, scopeOf(target.name, path)?.node ?? path.node) &&
    scopeOf(target.name, path) !== undefined
  );
}

/** Whether the test keeps later calls from setting the flag: it precedes the change, or a call of its function. */
function guards({ path }: Use, set: Change, owner: Path, source: string): boolean {
  const within = path.owner;
  if (within?.node === owner.node) return path.node.start < set.path.node.start;
  const { id, key } = owner.node as { readonly id?: Node; readonly key?: Node };
  const declarator = owner.parent?.node;
  const name = nameOf(id ?? key ?? (is(declarator, 'VariableDeclarator') ? declarator.id : owner.node));
  return within !== undefined && name !== '' && source.slice(path.node.start, within.node.end).includes(`${name}(`);
}
