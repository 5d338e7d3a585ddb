// Inserts probes at the places of a library where it sends work, or calls its handler.
//
//     function ack(m) { … }        function ack(m) {Q.at(1,()=>[this,m]); … }
//     { x = await run(a, b); }     {let q;try{ x = Q.fulfilled(q=Q.open(2,()=>[this],true),await Q.returned(q,run(q.arg(a),q.last(b)))); }
//                                   catch(e){throw Q.threw(q,e)}finally{Q.left(q)}}
//
// So no function is replaced, no frame is added, and no promise gets a further reaction. The values are in a function, which the tracer
// calls under its guard: a variable that another version lacks can't throw into the program.
//
// Only `explore --retry` replaces a callee: `run(a, b)` becomes `Q.repeatable(q,void 0,globalThis.Promise,run)(a, b)`.

import { runtimeGlobal } from '../model/contract/launch.ts';
import { applyEdits } from '../model/source/edits.ts';
import type { LibraryEdits, LibraryPlace } from '../model/source/libraryPlaces.ts';
import { forEachChild } from './children.ts';
import { parse } from './parse.ts';
import { type FunctionParts, is, type Node } from './syntax.ts';

/** Texts around a range of the source. Of two with the same range, the earlier one is the outer one. */
interface Wrap {
  readonly start: number;
  readonly end: number;
  readonly open: string;
  readonly close: string;
}

/** Statements at the start and at the end of a block, or of the expression that is the body of an arrow function. */
interface BodyWrap extends Pick<Wrap, 'open' | 'close'> {
  readonly body: Node;
}

type Fields = Node & Partial<Record<'id' | 'key' | 'left' | 'property' | 'callee' | 'argument', Node>> & { readonly name?: string };

const probes = `${runtimeGlobal}.Q`;
const functionTypes = /^(?:Function(?:Declaration|Expression)|ArrowFunctionExpression|(?:Object|Class|ClassPrivate)Method)$/;
const callTypes = /^(?:Call|OptionalCall|New)Expression$/;

/** O(source × places). @throws SyntaxError if the source does not parse, with or without the probes */
export function findLibraryEdits(source: string, places: readonly LibraryPlace[]): LibraryEdits {
  const blocks: BodyWrap[] = [];
  const expressions: Wrap[] = [];
  const found = new Set<number>();
  const matchers = places.map((place) => ({ place, isAt: createMatcher(place, source) }));
  const path: Node[] = [];
  const visit = (node: Node): void => {
    path.push(node);
    for (const { place } of matchers.filter(({ isAt }) => isAt(path))) {
      found.add(place.id);
      if (functionTypes.test(node.type)) blocks.push(probeStart(node, place));
      else {
        const variable = `${runtimeGlobal}q${blocks.length}`;
        blocks.push(guardBlock(path, variable));
        expressions.push(...probeCall(path, place, variable));
      }
    }
    forEachChild(node, visit);
    path.pop();
  };
  visit(parse(source, 'library.js', 'unambiguous'));

  const edits = toEdits([...Array.from(Map.groupBy(blocks, ({ body }) => body).values(), aroundBody), ...expressions]);
  // A declaration can be invalid in a block although it is valid in the body of a function.
  parse(applyEdits(source, edits, 0), 'library.js', 'unambiguous');
  return { edits, found: [...found] };
}

function createMatcher({ inside, call, yields, isAwaited }: LibraryPlace, source: string): (path: readonly Node[]) => boolean {
  const functionName = new RegExp(`^(?:${inside})$`);
  const operand = new RegExp(`^(?:${call ?? yields})$`);
  const fits = (node: Node | undefined): boolean => node != null && operand.test(source.slice(node.start, node.end).replace(/\s/g, ''));
  const isNamed = (path: readonly Node[], at: number): boolean =>
    functionTypes.test(path[at]!.type) && functionName.test(nameOf(path[at]!, path[at - 1]!, source));
  const isInside = (path: readonly Node[]): boolean => inside === undefined || path.some((_, at) => isNamed(path, at));
  return (path) => {
    const node: Fields = path.at(-1)!;
    if (yields !== undefined) return is(node, 'YieldExpression') && fits(node.argument ?? undefined) && isInside(path);
    if (call === undefined) return isNamed(path, path.length - 1);
    return callTypes.test(node.type) && fits(node.callee) && isInside(path) && (!isAwaited || isAwait(path.at(-2)!));
  };
}

/** The function's own name, or else the last name of what it is assigned to. */
function nameOf(node: Fields, parent: Fields, source: string): string {
  const assigned = is(parent, 'AssignmentExpression') ? ((parent.left as Fields).property ?? parent.left) : undefined;
  const declared = /^(?:VariableDeclarator|ObjectProperty)$/.test(parent.type) ? (parent.id ?? parent.key) : undefined;
  const name = node.key ?? node.id ?? assigned ?? declared;
  return name == null ? '' : source.slice(name.start, name.end);
}

/** Compilers turn `await` into `yield`. */
function isAwait(node: Node): boolean {
  return is(node, 'AwaitExpression') || is(node, 'YieldExpression');
}

function probeStart(node: Node, { id, values }: LibraryPlace): BodyWrap {
  return { body: (node as Node & FunctionParts).body!, open: `${probes}.at(${id},()=>[${values}]);`, close: '' };
}

/** The innermost block sees every error of the call, because each `try` has a block of its own. */
function guardBlock(path: readonly Node[], variable: string): BodyWrap {
  const holder = path.findLast((node) => is(node, 'BlockStatement') || is(node, 'ArrowFunctionExpression'));
  if (holder === undefined) throw new SyntaxError('The call is outside of any function.');
  const error = `${runtimeGlobal}e`;
  const close = `}catch(${error}){throw ${probes}.threw(${variable},${error})}finally{${probes}.left(${variable})}`;
  return { body: is(holder, 'BlockStatement') ? holder : (holder as Node & FunctionParts).body!, open: `let ${variable};try{`, close };
}

/** `wraps`: all of one body, the outer ones first. */
function aroundBody(wraps: readonly BodyWrap[]): Wrap {
  const { body } = wraps[0]!;
  const open = wraps.reduce((text, each) => text + each.open, '');
  const close = wraps.reduce((text, each) => each.close + text, '');
  if (!is(body, 'BlockStatement')) return { start: body.start, end: body.end, open: `{${open}return `, close: `${close}}` };
  const directive = (body as { readonly directives?: readonly Node[] }).directives?.at(-1);
  return { start: directive?.end ?? body.start + 1, end: body.end - 1, open: `;${open}`, close };
}

function probeCall(path: readonly Node[], { id, values, isRepeatable }: LibraryPlace, variable: string): readonly Wrap[] {
  const node: Fields & { readonly arguments?: readonly Fields[] } = path.at(-1)!;
  const parent = path.at(-2)!;
  const around = ({ start, end }: Node, callee: string): Wrap => ({ start, end, open: ` ${callee}`, close: ')' });
  const operands = (node.arguments ?? [node.argument!]).map((each: Fields) => (each.type === 'SpreadElement' ? each.argument! : each));
  const ofOperands = isRepeatable
    ? [
        around(
          node.callee!,
          `${probes}.repeatable(${variable},${is(node.callee, 'MemberExpression') ? 'this' : 'void 0'},globalThis.Promise,`,
        ),
      ]
    : operands.map((each, at) => around(each, `${variable}.${at === operands.length - 1 ? 'last' : 'arg'}(`));
  const open = (isAwaited: boolean): string =>
    `${variable}=${probes}.open(${id},()=>[${values}],${isAwaited})${operands.length === 0 ? '.start()' : ''}`;

  if (is(node, 'YieldExpression')) return [around(node, `${probes}.fulfilled(${open(true)},`), ...ofOperands];
  if (!isAwait(parent)) return [around(node, `${probes}.returned(${open(false)},`), ...ofOperands];
  return [around(parent, `${probes}.fulfilled(${open(true)},`), around(node, `${probes}.returned(${variable},`), ...ofOperands];
}

function toEdits(wraps: readonly Wrap[]): LibraryEdits['edits'] {
  const outerFirst = wraps.toSorted((a, b) => a.start - b.start || b.end - a.end);
  const closes = outerFirst.toReversed().map(({ end, close }) => ({ at: end, remove: 0, text: close }));
  const opens = outerFirst.map(({ start, open }) => ({ at: start, remove: 0, text: open }));
  return [...closes, ...opens].filter(({ text }) => text !== '').sort((a, b) => a.at - b.at);
}
