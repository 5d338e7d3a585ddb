// Follows the result of a call through one function: up through the expressions around it, and from a variable to its later uses.
//
//     const { rows } = await find();        the pattern adds the field `rows`, and leads to the variable
//     const next = rows[0].stock - 1;       adds `stock`, and the operator makes it `computed`
//     await save({ stock: next });          a call gets it: that is a use

import { countBefore } from '../../model/columns/binarySearch.ts';
import {
  encodeSearch,
  endOfCallers,
  endOfFunction,
  isCondition,
  type ResultUse,
  toCaller,
  type UseKind,
} from '../../model/facts/resultUses.ts';
import { changingMethods } from '../../model/facts/spots.ts';
import { closest, contains, exitOf } from '../paths.ts';
import { keyOf } from '../state/writes.ts';
import { is, type Node, type NodeOf, unwrap } from '../syntax.ts';
import type { IndexedPath } from '../treeIndex.ts';
import type { BranchCalls, Range } from './branchCalls.ts';

export interface Body extends BranchCalls {
  readonly owner: IndexedPath['owner'];
  /** That of the `await` around a node, or else that of the code between two. */
  positionOf(node: Node): number;
  positionAfter(offset: number): number;
  identifiers(name: string): readonly IndexedPath[];
  /** The names of the members and of the keys of patterns within a node. */
  fieldsIn(node: Node): readonly string[];
}

type Use = Omit<ResultUse, 'callee' | 'linesAbove'>;

interface Flow extends Pick<Use, 'kind' | 'fields' | 'isForZero' | 'isVague'> {
  /** Set once the value is within a literal, whose fields are not those of the result. */
  readonly isWrapped?: boolean;
  /** Set once a callback has picked among its items: the fields that this callback reads. */
  readonly searched?: readonly string[];
  /** Of a `matched` value: whether the expression is true if the two differ, and whether the other one is a literal. */
  readonly isNegated?: boolean;
  readonly isWithLiteral?: boolean;
}

const maxSteps = 200;
const changing: ReadonlySet<string> = new Set(changingMethods);

export function followResult(path: IndexedPath, body: Body): readonly Use[] {
  const follower = new Follower(body);
  follower.follow(path, { kind: 'copied', fields: [], isForZero: false });
  return follower.uses;
}

class Follower {
  readonly uses: Use[] = [];
  readonly #body: Body;
  #steps = 0;

  constructor(body: Body) {
    this.#body = body;
  }

  follow({ node: value, parent }: IndexedPath, flow: Flow): void {
    if (parent === undefined || this.#steps++ > maxSteps) return;
    const { node } = parent;
    if (is(node, 'MemberExpression', 'OptionalMemberExpression'))
      return node.object === value ? this.#member(parent, node, flow) : undefined;
    if (is(node, 'CallExpression', 'OptionalCallExpression', 'NewExpression', 'TaggedTemplateExpression')) return this.#call(parent, flow);
    if (is(node, 'VariableDeclarator')) return node.init === value ? this.#bind(node.id, parent, flow) : undefined;
    if (is(node, 'ForOfStatement') && is(node.left, 'VariableDeclaration')) return this.#bind(node.left.declarations[0]!.id, parent, flow);
    if (is(node, 'AssignmentExpression')) return this.#assignment(parent, node, value, flow);
    if (is(node, 'UpdateExpression')) return this.#store(node, computed(flow));
    if (is(node, 'IfStatement', 'ConditionalExpression') && node.test === value) return this.#branch(parent, node, flow);
    if (is(node, 'WhileStatement', 'ForStatement', 'SwitchStatement')) return this.#decide(anyValue(flow), true, value.end, endOfFunction);
    if (is(node, 'LogicalExpression') && node.left === value && is(unwrap(node.right), 'AwaitExpression'))
      this.#decide(flow, node.operator === '&&', value.end, this.#body.positionOf(unwrap(node.right)));
    const isReturned = node === this.#body.owner?.node || (is(node, 'ReturnStatement') && parent.owner === this.#body.owner);
    if (isReturned) return this.#add(flow, toCaller, toCaller);
    const outer = flowInto(parent, value, flow);
    if (outer !== undefined) this.follow(parent, outer);
  }

  #member(path: IndexedPath, { property, computed: isIndex }: NodeOf<'MemberExpression' | 'OptionalMemberExpression'>, flow: Flow): void {
    const { node: outer } = path.parent!;
    const name = isIndex ? '' : keyOf(property);
    const isMethod = is(outer, 'CallExpression', 'OptionalCallExpression') && outer.callee === path.node;
    const isOverwritten = is(outer, 'AssignmentExpression') && outer.left === path.node && outer.operator === '=';
    if (isOverwritten) this.#store(outer, { ...flow, kind: 'merged' });
    else if (isMethod && changing.has(name)) this.#store(outer, { ...flow, kind: 'merged' });
    else if (isMethod && path.parent!.parent!.type === 'ExpressionStatement') this.#store(outer, computed(flow));
    else if (isMethod && is(outer.arguments[0], 'ArrowFunctionExpression', 'FunctionExpression'))
      this.follow(path, { ...flow, searched: this.#body.fieldsIn(outer.arguments[0]) });
    else this.follow(path, isMethod ? flow : withField(flow, name));
  }

  /** The result of an awaited call is its own, so the flow ends at an `await`. */
  #call(path: IndexedPath, flow: Flow): void {
    const position = this.#body.positionOf(path.node);
    this.#add(flow, position, position);
    const isChained = is(path.parent!.node, 'MemberExpression') && is(path.parent!.parent!.node, 'CallExpression');
    const result = isChained || flow.isWrapped ? flow : computed(flow);
    this.follow(path, isConversion(path.node) ? { ...result, isForZero: flow.isForZero } : anyValue(result));
  }

  #assignment(path: IndexedPath, node: NodeOf<'AssignmentExpression'>, value: Node, flow: Flow): void {
    if (node.left === value && node.operator === '=') return;
    const assigned = node.operator === '=' ? flow : computed(flow);
    if (is(unwrap(node.left), 'MemberExpression')) this.#store(node, assigned);
    else this.#bind(node.left, path, assigned);
    this.follow(path, assigned);
  }

  /** Any later call can save an object that was changed. */
  #store(node: Node, flow: Flow): void {
    this.#add(flow, this.#body.positionOf(node), endOfFunction);
  }

  #bind(target: Node | null | undefined, at: IndexedPath, flow: Flow): void {
    if (is(target, 'AssignmentPattern')) this.#bind(target.left, at, flow);
    if (is(target, 'ArrayPattern')) for (const element of target.elements) this.#bind(element, at, flow);
    if (is(target, 'ObjectPattern'))
      for (const each of target.properties)
        if (is(each, 'ObjectProperty')) this.#bind(each.value, at, withField(flow, is(each.key, 'Identifier') ? each.key.name : ''));
    if (!is(target, 'Identifier')) return;
    const block =
      at.type === 'AssignmentExpression' ? undefined : closest(at, ({ type }) => type === 'BlockStatement' || type.startsWith('For'));
    const from = is(at.node, 'ForOfStatement') ? at.node.body.start : at.node.end;
    const uses = this.#body.identifiers(target.name);
    const first = countBefore(uses.length, (each) => uses[each]!.node.start < from);
    for (const use of uses.slice(first, first + maxSteps))
      if (block === undefined || contains(block.node, use.node)) this.follow(use, flow);
  }

  /** If one branch leaves, the code after the statement belongs to the other one. */
  #branch(path: IndexedPath, node: NodeOf<'IfStatement' | 'ConditionalExpression'>, flow: Flow): void {
    const { consequent, alternate } = node;
    const rest = { start: node.end, end: path.parent!.node.end };
    const ifTrue = { start: consequent.start, end: alternate && exitOf(alternate) ? rest.end : consequent.end };
    const ifFalse = { start: consequent.end, end: exitOf(consequent) ? rest.end : node.end };

    const lastOf = (own: Node, other: Node | null | undefined): number => {
      const exit = other && exitOf(other);
      if (exit) return exit.type === 'ThrowStatement' ? endOfCallers : endOfFunction;
      return this.#body.positionAfter(own.end);
    };
    this.#decide(flow, true, consequent.start, lastOf(consequent, alternate), [ifTrue, ifFalse]);
    if (!alternate && !exitOf(consequent)) return;
    this.#decide(flow, false, consequent.end, lastOf(alternate ?? consequent, consequent), [ifFalse, ifTrue]);
  }

  /** For the code from the offset `start`, which runs if the condition has this `outcome`. `branches`: its own, and the other one. */
  #decide(flow: Flow, outcome: boolean, start: number, last: number, branches?: readonly [Range, Range]): void {
    const isIfDifferent = flow.kind === 'matched' && outcome === flow.isNegated;
    // `if (row.name !== name) save(name)` only spares a write.
    if (isIfDifferent && !flow.isWithLiteral) return;
    const kind: UseKind = isCondition(flow) && !isIfDifferent ? flow.kind : 'tested';
    const fields = flow.searched === undefined ? flow.fields : [...flow.fields, encodeSearch(flow.searched)];
    const { isForZero } = outcome ? flow : negated(flow);
    const repeated = branches ? this.#body.repeatedPositions(...branches) : [];
    const check = { kind, fields, isForZero, isVague: branches && this.#body.hasUndecidedRun(...branches) };
    let first = this.#body.positionAfter(start);
    for (const position of repeated) {
      if (position > first) this.#add(check, first, position - 1);
      first = position + 1;
    }
    if (first <= last || repeated.length === 0) this.#add(check, first, last);
  }

  #add(flow: Flow, first: number, last: number): void {
    const { kind, fields, isVague } = flow;
    this.uses.push({ kind, fields, isVague, first, last, isForZero: isCondition(flow) || first === toCaller ? flow.isForZero : undefined });
  }
}

/** What the value of an expression has of one of its parts; undefined if nothing. */
function flowInto({ node, parent }: IndexedPath, part: Node, flow: Flow): Flow | undefined {
  if (unwrap(node) !== node || is(node, 'LogicalExpression', 'ConditionalExpression', 'TemplateLiteral')) return flow;
  if (is(node, 'ObjectExpression', 'ArrayExpression')) return { ...anyValue(flow), isWrapped: true };
  if (is(node, 'ObjectProperty')) return node.value === part ? flow : undefined;
  if (node.type === 'SpreadElement') return parent!.type === 'ObjectExpression' ? { ...flow, kind: 'merged' } : computed(flow);
  if (is(node, 'UnaryExpression')) {
    const { isForZero } = node.operator === '!' ? negated(flow) : node.operator === '+' ? flow : anyValue(flow);
    return flow.kind === 'matched' ? { ...flow, isNegated: !flow.isNegated, isForZero } : { ...computed(flow), isForZero };
  }
  if (!is(node, 'BinaryExpression')) return undefined;
  const other = unwrap(node.left === part ? node.right : node.left);
  const isEquality = /^[=!]=/.test(node.operator);
  if (!isEquality && !/^[<>]=?$/.test(node.operator)) return computed(flow);
  const isWithNothing = other.type === 'NullLiteral' || (is(other, 'Identifier') && other.name === 'undefined');
  const isEmptiness = flow.fields.at(-1) === 'length' && is(other, 'NumericLiteral') && other.value === 0;
  const isForZero = flow.isForZero === false ? holdsForZero(node, part) : undefined;
  if (isWithNothing || isEmptiness) return { ...flow, kind: 'tested', isForZero };
  if (!isEquality) return { ...flow, kind: 'compared', isForZero };
  return { ...flow, isForZero, kind: 'matched', isNegated: node.operator.startsWith('!'), isWithLiteral: other.type.endsWith('Literal') };
}

/** The comparisons that tell a count of zero from all others, and whether they hold for zero. */
const testsOfZero: Readonly<Record<string, boolean>> = {
  '== 0': true,
  '<= 0': true,
  '< 1': true,
  '!= 0': false,
  '> 0': false,
  '>= 1': false,
};
const mirrored: Readonly<Record<string, string>> = { '<': '>', '<=': '>=', '>': '<', '>=': '<=' };

/** Undefined for any other comparison. Postgres returns a count as a text. */
function holdsForZero({ left, right, operator }: NodeOf<'BinaryExpression'>, part: Node): boolean | undefined {
  const other = unwrap(left === part ? right : left);
  if (!is(other, 'NumericLiteral', 'StringLiteral')) return undefined;
  const sign = left === part ? operator : (mirrored[operator] ?? operator);
  return testsOfZero[`${sign.slice(0, 2)} ${other.value}`];
}

function isConversion(call: Node): boolean {
  return (
    is(call, 'CallExpression') && is(call.callee, 'Identifier') && ['Number', 'parseInt', 'BigInt', 'Boolean'].includes(call.callee.name)
  );
}

function negated(flow: Flow): Flow {
  return flow.isForZero === undefined ? flow : { ...flow, isForZero: !flow.isForZero };
}

/** For an expression whose truth does not tell whether the value is zero. */
function anyValue(flow: Flow): Flow {
  return { ...flow, isForZero: undefined };
}

function computed(flow: Flow): Flow {
  return isCondition(flow) ? anyValue(flow) : { ...anyValue(flow), kind: 'computed' };
}

/** A field of `toEntity(row)` is presumed to be a copy of the row's. */
function withField(flow: Flow, name: string): Flow {
  return flow.isWrapped || name === '' ? flow : { kind: 'copied', fields: [...flow.fields, name], isForZero: false };
}
