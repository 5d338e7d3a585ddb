// The spots of one function under `--variables`, and the texts of their probes.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { runtimeGlobal as G } from '../../model/contract/launch.ts';
import type { ConsumedSpot } from '../../model/facts/consumers.ts';
import type { SpotRole } from '../../model/facts/spots.ts';
import { escapeNonAscii } from '../editList.ts';
import { takesName } from '../probePlaces.ts';
import type { Code } from '../sharedState/statementProbes.ts';
import type { Node } from '../syntax.ts';
import type { IndexedPath } from '../treeIndex.ts';
import { type Walk, wrapOutside } from '../walk.ts';
import { withoutViteNames } from './describe.ts';

export type Draft = { -readonly [Field in keyof ConsumedSpot]: ConsumedSpot[Field] };
export type Facts = Partial<Draft>;

/** What is known about the code around a node. */
export interface Context {
  readonly walk: Walk;
  readonly region: Region;
  /** An expression for the id of the running call or pass, which is 0 if that is over its budget. */
  readonly id: string;
  /** By function, loop or program around the node: an expression for the id that its variables have as their scope. */
  readonly scopes: ReadonlyMap<Node, string>;
  readonly isSecret: boolean;
  /** Those of the file so far, by their function, field or program. */
  readonly regions: Map<Node, Region>;
  /** Plans the functions and classes in a part of the tree that gets no probes itself. */
  planInner(path: IndexedPath, context: Context): void;
}

/** The text of a probe is decided last, because a call marks one of the spots before it as a change. */
export type LateText = () => string;

/** The id of the last start of a region that can't declare variables. */
export const lastId: string = `${probe('t')}(\0)`;
/** Every other region declares this variable. It has the value of the last expression, until the next one replaces it. */
export const temporary: string = `${G}x`;

/** Each loop declares this variable. Its field `total` is the number of the thread's records. */
export const counter: string = `${G}N`;
/** For each function. They enlarge its frame, and so lower the depth to which it can recurse. */
const maxCaches = 16;

const targetRoles: ReadonlySet<SpotRole> = new Set(['parameter', 'declaration', 'item', 'caught', 'setVariable', 'setField']);

const furtherSites = /\0<\d+>/g;

export class Region {
  readonly spots: Draft[] = [];
  /** The indexes of the spots of expressions. */
  readonly spotsByNode: Map<Node, number> = new Map();
  /** These two are filled only for `explore --all`. A target is a variable or a field that gets a value. */
  readonly expressions: Map<IndexedPath, Draft> = new Map();
  readonly spotsOfTargets: Map<Node, number> = new Map();
  /** The id of the call itself, also in its loops. */
  readonly id: string;
  /** Counts the expressions that can have changed something. */
  effects = 0;
  readonly #variables = new Set([temporary]);
  #caches = 0;
  readonly #site: number;
  readonly #walk: Walk;
  readonly #wrappers: { readonly node: Node; readonly open: LateText; readonly close: LateText }[] = [];

  constructor(node: Node, facts: Facts, id: string, walk: Walk) {
    this.id = id;
    this.#walk = walk;
    this.#site = walk.edits.site('call', '', node);
    this.add('enter', node, facts);
    const { line, column } = walk.lines.positionAt(node.end);
    this.add('exit', node, { line, column: column - 1 });
  }

  /** The index of the next spot. */
  get next(): number {
    return this.spots.length;
  }

  /** Later facts replace earlier ones. */
  add(role: SpotRole, node: Node, ...facts: readonly (Facts | undefined)[]): Draft {
    if (this.#walk.tracksAccesses && targetRoles.has(role)) this.spotsOfTargets.set(node, this.next);
    const { line, column } = this.#walk.lines.positionAt(node.start);
    const spot: Draft = { index: this.next, role, use: 'operand', line, column, first: this.next };
    for (const each of facts) if (each !== undefined) copyFacts(each, spot);
    if (spot.name?.includes('__vi')) spot.name = withoutViteNames(spot.name, this.#walk.bindings);
    this.spots.push(spot);
    return spot;
  }

  /** Each `\0` in `text` stands for the site of the function. */
  code(text: string): Code {
    const sites: number[] = [];
    let hasFurtherSite = false;
    for (let at = text.indexOf('\0'); at >= 0; at = text.indexOf('\0', at + 1)) {
      const isFurtherSite = text[at + 1] === '<';
      sites.push(isFurtherSite ? Number.parseInt(text.slice(at + 2), 10) : this.#site);
      hasFurtherSite ||= isFurtherSite;
    }
    return { text: hasFurtherSite ? text.replaceAll(furtherSites, '\0') : text, sites };
  }

  /** Adds a further site. @returns what stands for it in {@link code} */
  site(name: string, node: Node): string {
    return `\0<${this.#walk.edits.site('call', name, node)}>`;
  }

  /** Adds a temporary variable to {@link variables}. */
  declare(name: string): string {
    this.#variables.add(name);
    return name;
  }

  /**
   * A variable in which a probe in a loop remembers that it has nothing to do until the next record. That saves its call.
   * @returns undefined outside of loops
   */
  declareCache(id: string): string | undefined {
    return id === this.id || this.id === lastId || this.#caches === maxCaches ? undefined : this.declare(`${G}q${this.#caches++}`);
  }

  get variables(): string {
    return [...this.#variables].join();
  }

  /** Plans `X` → `open X close`, outside of what was planned before. */
  surround(node: Node, open: LateText, close: LateText): void {
    this.#wrappers.push({ node, open, close });
  }

  /** Plans `X` → `(t=X, id&&r(site,spot,id,t,scope), t)`, which costs only a branch in hot code. */
  record(node: Node, spot: Draft, id: string, scope = ''): void {
    if (this.id === lastId || this.revealsTemporary(node)) return this.recordByCall(node, spot, id, scope);
    const { open, close } = parenthesesFor(node);
    const cache = isNoted(spot, id, scope) ? this.declareCache(id) : undefined;
    this.surround(
      node,
      () => `(${temporary}=${open}`,
      () => `${close},${ifRecorded('r', spot, id, temporary, scope, cache)},${temporary})`,
    );
  }

  /** Plans `X` → `r(site,spot,id,X,scope)`. `callee` makes the callee from the name of the probe. */
  recordByCall(node: Node, spot: Draft, id: string, scope = '', callee: (name: string) => string = probe): void {
    const { open, close } = parenthesesFor(node);
    this.surround(
      node,
      () => `${callee(isNoted(spot, id, scope) ? 'w' : 'r')}(\0,${spot.index},${id},${open}`,
      () => `${close}${scope && `,${scope}`})`,
    );
  }

  /** V8 names an anonymous function after the variable that gets it, and the error of a `yield*` quotes the operators around it. */
  revealsTemporary(node: Node): boolean {
    const { tree } = this.#walk;
    return takesName(node) || containsAny(node, tree.all('Function')) || containsAny(node, tree.all('YieldExpression'));
  }

  /** `{ total }` needs its key once the value has a probe. */
  nameShorthand(value: Node, key: string): void {
    const open = (): string => `${escapeNonAscii(key)}:`;
    this.surround(value, open, () => '');
  }

  finish(): void {
    for (const { node, open, close } of this.#wrappers) wrapOutside(node, this.code(open()), this.code(close()), this.#walk);
  }

  describeSpots(): void {
    // Without its ellipses, the text mostly takes one byte for each character instead of two.
    this.#walk.edits.describe(this.#site, { spots: JSON.stringify(this.spots).replaceAll('…', '\\u2026') });
  }
}

/** Adds no field for what is not set, which keeps the JSON short. */
function copyFacts(facts: Readonly<Record<string, unknown>>, spot: Record<string, unknown>): void {
  for (const field of Object.keys(facts)) {
    const value = facts[field];
    const isSet = value !== false && value !== undefined;
    if (isSet || field in spot) spot[field] = value;
  }
}

function parenthesesFor({ type }: Node): { readonly open: string; readonly close: string } {
  return type === 'SequenceExpression' ? { open: '(', close: ')' } : { open: '', close: '' };
}

/** `paths`: in the order of the source. */
function containsAny(node: Node, paths: readonly IndexedPath[]): boolean {
  const next = paths[countBefore(paths.length, (at) => paths[at]!.node.start < node.start)];
  return next !== undefined && next.node.start < node.end;
}

/** See tracer/features/values/valueProbes.ts. */
export function probe(name: string): string {
  return `${G}.V.${name}`;
}

/** A probe that leaves the program's expression as it is, and reads an operand of ../operands.ts instead. */
export function peek(spot: Draft, id: string, operand: string, scope = ''): LateText {
  return () => ifRecorded('p', spot, id, operand, scope);
}

function ifRecorded(name: string, spot: Draft, id: string, value: string, scope: string, cache?: string): string {
  const call = `${probe(name)}(\0,${spot.index},${id},${value}${scope && `,${scope}`})`;
  const condition = scope !== '' && spot.method === undefined ? `${scope}&&` : '';
  const miss = unlessIdle(`${probe('m')}(\0,${spot.index})`, cache);
  return isNoted(spot, id, scope) ? `${id}?${call}:${condition}${miss}` : `${id}&&${call}`;
}

/** Once `call` has returned 0 or nothing, it is skipped until the next record. */
export function unlessIdle(call: string, cache: string | undefined): string {
  return cache === undefined ? call : `(${cache}===${counter}.total?0:${call}||(${cache}=${counter}.total,0))`;
}

export function joined(probes: readonly LateText[]): string {
  return probes.map((text) => text()).join();
}

/** A declarator that declares nothing. Unlike an expression statement, it does not become the result of a script. */
export function emptyDeclarator(probes: string): string {
  return `{}=(${probes},0)`;
}

const changes: ReadonlySet<SpotRole> = new Set(['declaration', 'item', 'setVariable', 'setField', 'deleteField']);

/** Whether a spot is recorded as missed when it is over the budget. No record can refer to a variable of a call that has none. */
function isNoted({ role, method }: Draft, id: string, scope: string): boolean {
  return method !== undefined || (changes.has(role) && scope !== id && scope !== '0');
}
