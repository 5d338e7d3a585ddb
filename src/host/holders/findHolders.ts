// Says for each pending promise of a heap snapshot what can still settle it, in the names of the program's source.

import { readFileSync } from 'node:fs';
import type { Holder, HolderReport } from '../../model/contract/holders.ts';
import { runtimeGlobal } from '../../model/contract/launch.ts';
import { entryOf } from '../../model/entryOf.ts';
import { valueOrNull } from '../valueOrNull.ts';
import { classOf, escapeName, type NamedClass } from './classOf.ts';
import { type HolderPath, PathFinder } from './findPaths.ts';
import { HeapCode } from './heapCode.ts';
import type { HeapGraph } from './heapGraph.ts';
import { isFromTimer, isPending } from './holdingEdges.ts';

/** The oldest ones. Each has a record. */
const maxPromises = 2000;
const maxFields = 4;
/** A variable that is further away from an emitter says little about it. */
const maxFieldsToEmitter = 2;
const plainClasses = /^(?:Object|Array|Map|Set|Promise|(?:Async)?Generator|system .*|)$/;
const collections = /^(?:Array|Map|Set)$/;
const nothing: Holder = { holder: 'nothing', variable: '', className: '', fields: '', event: '', packageName: '', declared: null };

interface Names {
  classOf(object: number): NamedClass;
  declarationOf(variableEdge: number, variable: string): Holder['declared'];
}

/** The tracer keeps the id of a promise in a private field: see `PromiseStamp`. */
export function findHolders(graph: HeapGraph, tracerFolder: string, onProgress?: () => void): HolderReport {
  const code = new HeapCode(graph, tracerFolder);
  const pending: { readonly id: number; readonly node: number }[] = [];
  const continuations: { readonly passedAt: number; readonly node: number }[] = [];
  const stampOf = (node: number, field: string): number => Number(graph.nameOf(graph.follow(graph.follow(node, field), 'value')));
  for (let node = 0; node < graph.size; node++) {
    const id = isPending(graph, node) ? stampOf(node, '#promiseId') : 0;
    if (id > 0) pending.push({ id, node });
    const passedAt = graph.typeOf(node) === 'closure' ? stampOf(node, '#continuationSite') : 0;
    if (passedAt > 0) continuations.push({ passedAt, node });
  }
  const sources = new Map<string, string>();
  const sourceOf = (file: string): string => entryOf(sources, file, () => valueOrNull(() => readFileSync(file, 'utf8')) ?? '');
  // Many promises wait in objects of one class, whose source may be large.
  const classes = new Map<number, NamedClass>();
  const declarations = new Map<string, Holder['declared']>();
  const names: Names = {
    declarationOf(edge, variable) {
      const file = code.fileOf(graph.sourceOf(edge));
      const key = `${variable} ${file}`;
      if (!declarations.has(key)) declarations.set(key, findDeclaration(file, sourceOf(file), variable));
      return declarations.get(key) ?? null;
    },
    classOf: (object) => entryOf(classes, graph.follow(object, '__proto__'), () => classOf(graph, code, object, sourceOf)),
  };
  const finder = new PathFinder(graph, code);
  const promises = pending
    .sort((a, b) => a.id - b.id)
    .slice(0, maxPromises)
    .map(({ id, node }) => {
      onProgress?.();
      const paths = finder.findPaths(node);
      if (paths === null || paths.length === 0)
        return { id, holders: [paths === null ? { ...nothing, holder: 'unknown' as const } : nothing] };
      const all = paths.map((path) => describePath(graph, code, path, names));
      // Two variables can lead to the same place.
      return { id, holders: all.filter((each, at) => at === 0 || each.holder !== all[0]!.holder || each.event !== all[0]!.event) };
    });
  const outerFinder = new PathFinder(graph, code, true);
  const callbacks = (continuations.length > maxPromises ? [] : continuations).map(({ passedAt, node }) => {
    onProgress?.();
    const path = outerFinder.findPaths(node)?.[0];
    return { ...(path === undefined ? nothing : describePath(graph, code, path, names)), passedAt };
  });
  return { promises, callbacks, isCut: pending.length > maxPromises };
}

function describePath(graph: HeapGraph, code: HeapCode, { edges, variable }: HolderPath, names: Names): Holder {
  const nameAt = (at: number): string => (at < edges.length ? graph.nameOfEdge(edges[at]!) : '');
  if (isFromTimer(graph, edges[0]!)) return { ...nothing, holder: 'timer' };
  // The listener that is nearest to the promise is what must happen next.
  const cut = edges.findLastIndex((_, at) => /^(?:_events|<symbol kEvents>)$/.test(nameAt(at)));
  const outer = cut < 0 ? edges : edges.slice(0, cut);
  const fieldsOf = (part: readonly number[]): readonly string[] => [...new Set(part.flatMap((edge) => fieldOf(graph, code, edge) ?? []))];
  const isNamed =
    variable !== '' && !variable.startsWith(runtimeGlobal) && (cut < 0 || fieldsOf(outer.slice(1)).length <= maxFieldsToEmitter);
  const isInstance = (edge: number): boolean =>
    graph.typeOf(graph.targetOf(edge)) === 'object' && !plainClasses.test(graph.nameOf(graph.targetOf(edge)));
  const start = isNamed ? 0 : outer.findLastIndex(isInstance);
  const event = nameAt(cut) === '_events' && cut + 1 < edges.length ? (fieldOf(graph, code, edges[cut + 1]!) ?? '') : '';
  // The fields of a member would seem to be those of its collection, and so would its listeners.
  const inner = outer.slice(start + 1);
  const collection = inner.findIndex((edge) => leadsToMember(graph, code, edge));
  const fields = fieldsOf(untilUnnamed(graph, code, collection < 0 ? inner : inner.slice(0, collection)));
  const named = start >= 0 && isInstance(edges[start]!) ? names.classOf(graph.targetOf(edges[start]!)) : undefined;
  return {
    holder: cut < 0 ? 'object' : 'listener',
    variable: isNamed ? variable : '',
    className: named?.name ?? '',
    fields: start < 0 ? '' : fields.slice(0, maxFields).join('.') + (isNamed && cut >= 0 && collection >= 0 ? '[…]' : ''),
    event: cut < 0 ? '' : event,
    packageName:
      edges.map((edge) => code.packageOf(graph.targetOf(edge))).find(Boolean) ?? (isNamed ? undefined : named?.packageName) ?? '',
    declared: isNamed ? names.declarationOf(edges[0]!, variable) : null,
  };
}

/**
 * What follows a function are its local variables, unless the function itself is the holder, as `limit` of p-limit is. The fields behind a
 * key that stays secret would seem to be in front of it.
 */
function untilUnnamed(graph: HeapGraph, code: HeapCode, edges: readonly number[]): readonly number[] {
  const isSecret = (edge: number): boolean => graph.typeOfEdge(edge) === 'property' && fieldOf(graph, code, edge) === undefined;
  const last = edges.findIndex((edge) => graph.typeOf(graph.targetOf(edge)) === 'closure' || isSecret(edge));
  return last < 0 ? edges : edges.slice(0, last + 1);
}

/** Also in a subclass of a collection, and in a plain object whose keys are data. */
function leadsToMember(graph: HeapGraph, code: HeapCode, edge: number): boolean {
  const [owner, type, name] = [graph.sourceOf(edge), graph.typeOfEdge(edge), graph.nameOfEdge(edge)];
  if (graph.typeOf(owner) !== 'object') return false;
  if (collections.test(graph.nameOf(owner)) || type === 'element') return true;
  if (type === 'internal') return name === 'elements' || name === 'table';
  return type === 'property' && graph.nameOf(owner) === 'Object' && !name.startsWith('<symbol') && !code.isInCode(name);
}

function fieldOf(graph: HeapGraph, code: HeapCode, edge: number): string | undefined {
  const [type, name] = [graph.typeOfEdge(edge), graph.nameOfEdge(edge)];
  return (type === 'property' || type === 'context') && name !== 'this' && code.isInCode(name) ? name : undefined;
}

function findDeclaration(file: string, source: string, variable: string): Holder['declared'] {
  const [first, second] = source.matchAll(new RegExp(`\\b(?:const|let|var)\\s+${escapeName(variable)}(?![\\w$])`, 'g'));
  return first === undefined || second !== undefined ? null : { file, line: source.slice(0, first.index).split('\n').length };
}
