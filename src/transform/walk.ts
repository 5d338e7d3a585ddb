// The state of the walk through one file, and the scopes that are passed to every visitor.

import { taskVariable } from '../model/contract/debugging.ts';
import { runtimeGlobal as G } from '../model/contract/launch.ts';
import type { SiteFacts, SiteUse } from '../model/facts/sites.ts';
import type { FactProbe } from '../model/source/factProbes.ts';
import type { ProbeSyntax } from '../model/source/probeSyntax.ts';
import type { AwaitRole } from './awaits/independentAwaits.ts';
import type { Bindings } from './bindings.ts';
import type { CompiledFunctions } from './compiledAsync.ts';
import type { EditList } from './editList.ts';
import type { LineIndex } from './lineIndex.ts';
import type { MayProbe } from './probePlaces.ts';
import type { Code, StatementProbes } from './sharedState/statementProbes.ts';
import { is, type Node, type NodeOf } from './syntax.ts';
import type { TreeIndex } from './treeIndex.ts';

/** What visitors need to know about the function, class or namespace around a node. */
export interface Scope {
  /** The expression that evaluates to the current task's id; null where `await` gets no probes. */
  readonly task: string | null;
  /** Whether `task` belongs to an async function, not to the module. */
  readonly isAsyncFunction: boolean;
  readonly isGenerator: boolean;
  /** See canceledReturns.ts. */
  readonly keepsResult: boolean;
  /** The site of the async function. */
  readonly site?: number;
  /** The function's name. */
  readonly name: string;
  /** The class name, if the node is a class member; else empty. */
  readonly className: string;
  /** The scope around the class, if the node is a class member. Computed keys and decorators are evaluated there. */
  readonly outside: Scope | null;
  /** The local name of the namespace, if the node is one of its statements; else null. */
  readonly namespace: string | null;
  /** The number of suspension points visited so far in this function. */
  suspensions: number;
  /** Id of the innermost cleanup around the node in this function; 0 if there is none. See cleanups.ts. */
  cleanup: number;
}

/** `import X = …`. It is rewritten after the walk, when it is known whether X is used as a value. */
export interface Alias {
  readonly node: NodeOf<'TSImportEqualsDeclaration'>;
  readonly isExported: boolean;
  readonly namespace: string | null;
}

export interface LockProbe {
  readonly kind: FactProbe;
  readonly site: number;
  /** The expression that identifies the lock; empty if the kind needs none. */
  readonly path: string;
}

interface Wrapper {
  readonly open: Code;
  readonly close: Code;
}

export interface Walk {
  readonly source: string;
  readonly lines: LineIndex;
  readonly tree: TreeIndex;
  readonly edits: EditList;
  readonly statements: StatementProbes;
  readonly mayProbe: MayProbe;
  /** Whether to rewrite TypeScript syntax that can't be stripped, such as enums. */
  readonly desugar: boolean;
  readonly isModule: boolean;
  readonly isDebugged: boolean;
  /** Whether the source contains `createServer(`. */
  readonly createsServer: boolean;
  readonly probes: ProbeSyntax;
  /** Offset of the last expression statement. */
  statementStart: number;
  /** Names used as values so far. They are complete only if `desugar` is set. */
  readonly usedNames: Set<string>;
  /** The text to insert before each identifier that refers to a member of a namespace or enum. */
  readonly prefixes: ReadonlyMap<Node, string>;
  /** Enums and namespaces that are merged with an earlier declaration of the same name. */
  readonly mergedDeclarations: Set<Node>;
  readonly aliases: Alias[];
  /** Names of functions whose calls start with a probe: see knownFunctions.ts. */
  readonly knownFunctions: ReadonlySet<string>;
  /** Names that a timer can be named after: see timerCallbacks.ts. */
  readonly plainFunctions: ReadonlySet<string>;
  /** With their names: see packageCallbacks.ts. */
  readonly packageCallbacks: ReadonlyMap<Node, string>;
  readonly resultFacts: ReadonlyMap<Node, SiteFacts>;
  /** See buffers.ts. */
  readonly bufferUsers: ReadonlySet<Node>;
  /** By async method of an object: the key or variable that holds the object. */
  readonly objectKeys: ReadonlyMap<Node, string>;
  readonly streamStages: ReadonlyMap<Node, string>;
  /** Calls that may lack an `await`: see awaits/ignoredCalls.ts. */
  readonly ignoredCalls: ReadonlyMap<Node, SiteUse>;
  readonly awaitRoles: ReadonlyMap<Node, AwaitRole>;
  readonly bindings: Bindings;
  readonly pauses: ReadonlySet<Node>;
  /** Functions and `await` expressions with an instant probe: see instantProbes.ts. */
  readonly instantProbes: Set<Node>;
  /** By the node that they surround, the innermost first: see locks/. */
  readonly lockProbes: Map<Node, readonly LockProbe[]>;
  /** By variable that is declared with `using`: the sites of the locks that its disposal releases. */
  readonly disposedLocks: Map<Node, number[]>;
  /** By such a variable, with `tracksAccesses`: the probe that reads it before its disposal. See values/. */
  readonly disposalReads: Map<Node, Code>;
  /** By expression: the code around it, the outermost first. See instances/ and values/. */
  readonly wrappers: Map<Node, readonly Wrapper[]>;
  /** By function: the statements at the start and the end of its body, within those of its task. See values/. */
  readonly bodyProbes: Map<Node, Wrapper>;
  /** See `TransformRequest`. */
  readonly holdsMessages: boolean | undefined;
  /** See `TransformRequest.tracksAccesses`. */
  readonly tracksAccesses: boolean | undefined;
  readonly isOfPackage: boolean | undefined;
  /** By async function: the statements to run when it throws. See duties/. */
  readonly onThrow: Map<Node, Code>;
  /** With the name of their response, if they have one: see errors/. */
  readonly requestHandlers: Map<Node, string | undefined>;
  /** By `catch` clause that gets a probe: the variable of its error. */
  readonly caughtVariables: Map<Node, string>;
  readonly imports: NodeOf<'ImportDeclaration'>[];
  readonly compiled: CompiledFunctions;
  /** Whether a bundler has copied the node from a library, or a compiler has added it. */
  isLibrary(node: Node): boolean;
  visit(node: Node, parent: Node, scope: Scope): void;
  visitChildren(node: Node, scope: Scope): void;
}

export type Visitor<N extends Node> = (node: N, parent: Node, scope: Scope, walk: Walk) => void;

/** Inserts the start of a probe around `node`. At the start of a statement, a parenthesis could continue the line before. */
export function openProbe(node: Node, text: string, walk: Walk, ...sites: readonly number[]): void {
  walk.edits.insert(node.start, node.start === walk.statementStart && text.startsWith('(') ? `0?0:${text}` : text, ...sites);
}

/** Plans `X` → `open X )`, inside the wrappers that were planned before. */
export function wrapExpression(node: Node, open: string, sites: readonly number[], { wrappers }: Walk, moreArguments = ''): void {
  const [text, close] = node.type === 'SequenceExpression' ? [`${open}(`, `)${moreArguments})`] : [open, `${moreArguments})`];
  wrappers.set(node, [...(wrappers.get(node) ?? []), { open: { text, sites }, close: { text: close, sites: [] } }]);
}

/** Plans `X` → `open X close`, around the wrappers that were planned before. */
export function wrapOutside(node: Node, open: Code, close: Code, { wrappers }: Walk): void {
  wrappers.set(node, [{ open, close }, ...(wrappers.get(node) ?? [])]);
}

/** Visits the body of a function between its `bodyProbes`. An expression gets the text `start` before it, such as `return `, and `end` after it. */
export function visitBody(node: Node, body: Node, scope: Scope, walk: Walk, start = '', end = '', sites: readonly number[] = []): void {
  const { edits } = walk;
  const { open, close } = walk.bodyProbes.get(node) ?? {};
  const isBlock = is(body, 'BlockStatement');
  const [from, to] = isBlock ? [body.directives.at(-1)?.end ?? body.start + 1, body.end - 1] : [body.start, body.end];
  if (open) edits.insert(from, `${isBlock ? ';' : '{'}${open.text}`, ...open.sites);
  if (!isBlock) edits.insert(from, start || (open ? 'return ' : ''), ...sites);
  walk.visit(body, node, scope);
  edits.insert(to, end);
  if (close) edits.insert(to, `${close.text}${isBlock ? '' : '}'}`, ...close.sites);
}

export function visitWithWrappers(node: Node, parent: Node, scope: Scope, walk: Walk): void {
  const planned = walk.wrappers.get(node)!;
  walk.wrappers.delete(node);
  for (const { open } of planned) walk.edits.insert(node.start, open.text, ...open.sites);
  walk.visit(node, parent, scope);
  for (const { close } of planned.toReversed()) walk.edits.insert(node.end, close.text, ...close.sites);
}

const plain = {
  task: null,
  isAsyncFunction: false,
  isGenerator: false,
  keepsResult: false,
  name: '',
  className: '',
  outside: null,
  namespace: null,
  cleanup: 0,
};

export function moduleScope(): Scope {
  return { ...plain, task: `${G}.m`, name: '<module>', suspensions: 0 };
}

export function taskScope(name: string, isGenerator: boolean): Scope {
  return { ...plain, task: taskVariable, isAsyncFunction: true, isGenerator, name, suspensions: 0 };
}

export function generatorScope(name: string): Scope {
  return { ...plain, task: taskVariable, isGenerator: true, name, suspensions: 0 };
}

export function isSynchronousGenerator({ isGenerator, isAsyncFunction }: Scope): boolean {
  return isGenerator && !isAsyncFunction;
}

/** The scope of a function that is not recorded as a task. */
export function plainScope(): Scope {
  return { ...plain, suspensions: 0 };
}

export function classScope(className: string, outside: Scope): Scope {
  return { ...plain, className, outside, suspensions: 0 };
}

export function namespaceScope(namespace: string): Scope {
  return { ...plain, namespace, suspensions: 0 };
}
