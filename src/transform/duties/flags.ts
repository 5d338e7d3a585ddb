// Probes the flags that a function tests, sets and later resets: a variable, a field, a counter, or a key in a set.
//
// A function that sets a flag has the duty to reset it. The probes report each exit that skips the reset. Simplified, they are:
//
//     if (this.busy) return;      before it: flagTested
//     this.busy = true;           before it: flagChanged, and `var pending = [this, null]`, the flag's object and key
//     if (!job) return;           before the return: `if (pending) { flagLeft; pending = 0 }`
//     await run(job);             the same if the function rejects
//     this.busy = false;          before it: flagChanged, and `pending = 0`

import { runtimeGlobal as G } from '../../model/contract/launch.ts';
import { entryOf } from '../../model/entryOf.ts';
import { declaredNames } from '../declarations.ts';
import { closest, contains, exitOf, type Path, reaches, statementOf } from '../paths.ts';
import { scopeOf } from '../scopes.ts';
import { type FunctionNode, is, isFunction, type Node, type NodeOf, unwrap } from '../syntax.ts';
import { type IndexedPath, inSubtree, type TreeIndex } from '../treeIndex.ts';
import type { Walk } from '../walk.ts';
import { addExitProbes, type Duty, type Exit, findDuty, forEachPath, functionOf, probeCall } from './exits.ts';

interface Use {
  readonly path: IndexedPath;
  /** The variable or field. */
  readonly target: Node;
  /** The key, if the flag is an entry in a set, a map or an object. */
  readonly key: Node | undefined;
}

interface Change extends Use {
  /** `up` and `down` change a counter. `word` assigns a string literal, which can set or reset the flag. */
  readonly step: 'set' | 'reset' | 'up' | 'down' | 'word';
}

/** All uses of one name, whatever its object, so that `this.busy` and `self.busy` are the same flag. */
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

  #probeSet(set: Change, flag: Flag, siteOfName: () => number): void {
    const { owner } = set.path;
    if (owner === undefined) return;
    const resets = findResets(set, flag, owner);
    if (resets.length === 0 || isTransition(set, resets) || isLocal(set, owner)) return;
    if (!this.#keepsOtherCallsOut(set, flag, owner)) return;

    const duty = this.#findDutyToReset(set, resets, owner);
    if (duty !== null) this.#probeDuty(set, resets, duty, siteOfName);
  }

  /** Whether a test guards the change, and the change marks work in progress instead of storing a result. */
  #keepsOtherCallsOut(set: Change, { tests }: Flag, owner: IndexedPath): boolean {
    const checks = tests.filter((test) => guards(test, set, owner, this.#walk.source));
    return checks.length > 0 && !isResult(set, checks, owner, awaitsIn(owner, this.#walk.tree));
  }

  /** Finds the exits at which the flag may wrongly stay set. Returns null if there are none, or if they can't be followed. */
  #findDutyToReset(set: Change, resets: readonly Path[], owner: IndexedPath): Duty | null {
    // One `try` per function, because the blocks of two flags would not nest.
    const thrown = this.#wrapped.has(owner.node) ? [] : thrownPast(set.path, resets, owner);
    if (thrown.length > 0) this.#wrapped.add(owner.node);
    const duty = findDuty(owner, resets, thrown);
    if (duty === null) return null;

    const awaits = awaitsIn(owner, this.#walk.tree);
    const staysSetOnSuccess = resets.every((reset) => isRollback(reset, owner, awaits));
    const exits = duty.exits
      .filter(({ at, probe }) => probe !== 'before' || at.node.start > set.path.node.start)
      .filter(({ kind }) => !staysSetOnSuccess || kind === 'throw');
    return { ...duty, exits };
  }

  /** Inserts the code for `pending` and `flagLeft` that the top of this file shows. */
  #probeDuty(set: Change, resets: readonly Path[], duty: Duty, siteOfName: () => number): void {
    const { edits, source, statements } = this.#walk;
    const id = `f${set.path.node.start}`;
    const pending = `${G}${id}`;
    const label = source.slice(set.target.start, set.target.end);
    const siteOfSet = edits.site('call', label, set.path.node);
    statements.add('before', statementOf(set.path), { text: `try{var ${pending}=[${this.#operandsOf(set)}]}catch{}`, sites: [] });
    for (const reset of resets) statements.add('before', statementOf(reset), { text: `try{if(${pending})${pending}=0}catch{}`, sites: [] });

    const objectAndKey = `${pending}[0],${pending}[1]`;
    const isCounter = Number(set.step === 'up');
    const offsetOfWord = set.step === 'word' ? set.path.node.start : -1;
    addExitProbes(duty, id, this.#walk, (exit, exitAndError) => {
      // Each `\0` stands for the next of `sites`. The probe's own site comes first. tracer/features/hangs/duties.ts reads the operands.
      const report = probeCall('flagLeft', `\0,${exitAndError},\0,${objectAndKey},${isCounter},${offsetOfWord}`);
      const sites = [edits.site('call', label, exit.at.node), siteOfName(), siteOfSet];
      return { text: `if(${pending}){${report};${pending}=0}`, sites };
    });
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

/** The later changes in `owner`, or in its closures, that can undo `set`. */
function findResets(set: Change, { changes }: Flag, owner: Path): readonly Path[] {
  const undoes = ({ step }: Change): boolean =>
    step === 'reset' || (set.step === 'up' && step === 'down') || (set.step === 'word' && step === 'word');
  const isLater = (path: Path): boolean => contains(owner.node, path.node) && path.node.start > set.path.node.end;
  const canFollow = (path: IndexedPath): boolean => path.owner?.node !== owner.node || reaches(set.path, path);
  return changes.filter((change) => undoes(change) && isLater(change.path) && canFollow(change.path)).map(({ path }) => path);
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
  return { path, ...placeAt(node.left), step: stepOfAssignment(node) };
}

function stepOfAssignment({ operator, right }: NodeOf<'AssignmentExpression'>): Change['step'] {
  if (operator === '+=') return 'up';
  if (operator === '-=') return 'down';
  const value = unwrap(right);
  const isFalsy =
    is(value, 'NullLiteral') ||
    (is(value, 'Identifier') && value.name === 'undefined') ||
    (is(value, 'BooleanLiteral', 'NumericLiteral') && !value.value);
  if (isFalsy) return 'reset';
  return is(value, 'StringLiteral') ? 'word' : 'set';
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
function isTransition(set: Change, resets: readonly Path[]): boolean {
  return set.step === 'word' && resets.every((reset) => isInOwnBranch(reset, set.path) && isInOwnBranch(set.path, reset));
}

function isInOwnBranch(path: Path, other: Path): boolean {
  return closest(path, (node) => /^(?:IfStatement|SwitchCase)$/.test(node.type) && !contains(node, other.node)) !== undefined;
}

/** Whether the flag is a local variable of `owner`, which no other call sees. */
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
