// The ready-made invariants, which need no file.

import type { Invariant, NodeState } from '../../model/trace/nodes.ts';

export interface Expectation extends Invariant {
  /** The example that has the same form. */
  readonly form: ExpectationForm;
  /** Whether it only has to hold when the faults are over. */
  readonly isFinal: boolean;
  /** Whether the user may also mean the nodes that have ended, as with the outcome of a transaction. */
  readonly concernsEnded?: boolean;
  /** The names of the variables or fields that it reads, as for `--node-state`. */
  readonly fields: readonly string[];
  /** The values that it looks for, each after its field. */
  readonly values: readonly (readonly [field: string, value: string])[];
}

export const expectationForms = [
  'at most one role=leader',
  'at most one role=leader per term',
  'one role=leader in the end',
  'same leader in the end',
  'never outcome=commit and outcome=abort',
] as const;

export type ExpectationForm = (typeof expectationForms)[number];

type Nodes = Readonly<Record<string, NodeState>>;

const field = String.raw`([\p{L}_$][\p{L}\d_$]*(?:\.[\p{L}_$][\p{L}\d_$]*)?)`;
const quoted = String.raw`'[^'\\]*'|"[^"\\]*"|\x60[^\x60\\]*\x60|‘[^’]*’|“[^”]*”`;
/** A word, a number or an address. */
const bare = String.raw`[\p{L}\p{M}\p{N}_$.:/@#+\-]*[\p{L}\p{M}\p{N}_$]`;
/** Any other text without a sign that may be meant as an operator or a pattern, as in `leader|candidate` or `/lead/`. */
const plain = String.raw`(?!\(|/\S*/(?: |$))[^\s|&*=<>!'"\x60‘’“”]+`;
const gap = '(?: ?, ?| )';
const inTheEnd = `${gap}(?:in|at) the end`;

/** Reads what a user has typed. Returns null if it has none of the {@link expectationForms}, or if a value is unclear. */
export function parseTypedExpectation(given: string): Expectation | null {
  return parse(given, `${field} ?={1,3} ?(${quoted}|${bare})`) ?? parse(given, `${field} ?={1,3} ?(${quoted}|${plain})`);
}

/** Also reads the expectations in schedules of earlier releases, where a value is any text without a space. */
export function parseExpectation(given: string): Expectation | null {
  return parseTypedExpectation(given) ?? parse(given, String.raw`${field} ?= ?(\S+)`);
}

/** `value`: the pattern of a comparison, with one group for the field and one for its value. */
function parse(given: string, value: string): Expectation | null {
  const name = given.trim().replaceAll(new RegExp(String.raw`(${quoted})|\s+`, 'gu'), (_, text?: string) => text ?? ' ');
  const match = (pattern: string): readonly (string | undefined)[] =>
    new RegExp(`^${pattern}[.,;]?$`, 'iu')
      .exec(name)
      ?.slice(1)
      .map((text) => text && withoutQuotes(text)) ?? [];
  const create = (form: ExpectationForm, fields: readonly (string | undefined)[], holds: Invariant['holds']): Expectation => ({
    name,
    form,
    isFinal: form.endsWith('in the end'),
    values: Array.from(name.matchAll(new RegExp(value, 'gu')), ([, key, wanted]) => [keyOfField(key!), withoutQuotes(wanted!)] as const),
    fields: [...new Set(fields.filter((each) => each !== undefined))],
    holds,
  });
  const [role, leader, term] = match(`at most (?:one|1) ${value}(?:${gap}per ${field})?`);
  if (role !== undefined)
    return create(term === undefined ? 'at most one role=leader' : 'at most one role=leader per term', [role, term], (nodes) => {
      // If no node has the field, it may be misspelled, which the report says instead.
      if (term !== undefined && Object.values(nodes).every((state) => read(state, term) === undefined)) return true;
      const terms = having(nodes, role, leader!).map((state) => term && read(state, term));
      return new Set(terms).size === terms.length;
    });
  const [finalRole, finalLeader] = match(`(?:exactly )?(?:one|1) ${value}${inTheEnd}`);
  if (finalRole !== undefined)
    return create('one role=leader in the end', [finalRole], (nodes) => having(nodes, finalRole, finalLeader!).length === 1);
  const [agreed] = match(`same ${field}${inTheEnd}`);
  if (agreed !== undefined)
    return create(
      'same leader in the end',
      [agreed],
      (nodes) => new Set(Object.values(nodes).flatMap((state) => read(state, agreed) ?? [])).size < 2,
    );
  const [first, one, second, other] = match(`never ${value}(?:${gap}and | ?&& ?)${value}`);
  if (first === undefined) return null;
  const lacksOne = (nodes: Nodes): boolean => having(nodes, first, one!).length === 0 || having(nodes, second!, other!).length === 0;
  return { ...create('never outcome=commit and outcome=abort', [first, second], lacksOne), concernsEnded: true };
}

function withoutQuotes(text: string): string {
  return new RegExp(`^(?:${quoted})$`, 'u').test(text) ? text.slice(1, -1) : text;
}

/** Of `Node.role`, the state has `role`. */
export function keyOfField(name: string): string {
  return name.slice(name.indexOf('.') + 1);
}

/** As a text; undefined if the node has no such field. */
function read(state: NodeState, name: string): string | undefined {
  const key = keyOfField(name);
  return Object.hasOwn(state, key) ? String(state[key]) : undefined;
}

function having(nodes: Nodes, name: string, wanted: string): readonly NodeState[] {
  return Object.values(nodes).filter((state) => read(state, name) === wanted);
}
