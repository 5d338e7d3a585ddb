// Says which references of a heap snapshot can lead to the settling of a promise, and at which of them such a way starts.

import type { HeapCode } from './heapCode.ts';
import type { HeapGraph } from './heapGraph.ts';

/** These lead back to all instances of a class, or to everything that a module contains. */
const sharedEdges = /^(?:__proto__|constructor|prototype|map|global|native_context)$|part of key/;

/** Whether an edge leads from a timer that has yet to fire to its callback, or to the arguments of that. */
export function isFromTimer(graph: HeapGraph, edge: number): boolean {
  if (!/^_(?:onTimeout|timerArgs)$/.test(graph.nameOfEdge(edge))) return false;
  // Such a timer is in a list. Its flag `_destroyed` is of no use, because a snapshot of Node.js 22 has no booleans.
  return /^(?:Timeout|TimersList)$/.test(graph.nameOf(graph.follow(graph.sourceOf(edge), '_idlePrev')));
}

export function isPending(graph: HeapGraph, node: number): boolean {
  return graph.typeOf(node) === 'object' && graph.nameOf(graph.follow(node, 'reactions_or_result')) === 'system / PromiseReaction';
}

export function holdingEdges(graph: HeapGraph, code: HeapCode, node: number): readonly number[] {
  const strong = Array.from(graph.retainersOf(node)).filter(
    (edge) => graph.typeOfEdge(edge) !== 'weak' && (graph.typeOfEdge(edge) === 'context' || !sharedEdges.test(graph.nameOfEdge(edge))),
  );
  // Code can hold an object too, but only one that something else holds, or that the collector has kept by chance.
  const edges = strong.filter((edge) => !/^(?:code|object shape)$/.test(graph.typeOf(graph.sourceOf(edge))));
  // A call that is suspended at an `await` goes on only through that. To hold a generator helps only at a `yield`.
  const awaits = edges.filter((edge) => graph.nameOfEdge(edge) === 'extension' && code.isScope(graph.sourceOf(edge)));
  if (awaits.length > 0 && graph.follow(node, 'parameters_and_registers') >= 0) return awaits;
  if (!isPending(graph, node)) return edges;
  // A promise can also be only the object that keeps its own `resolve`, as in `promise.resolve = resolve`.
  const settlers = edges.filter((edge) => canSettle(graph, code, edge));
  return settlers.length > 0 && hasOwnFunctions(graph, node) ? edges : settlers;
}

function hasOwnFunctions(graph: HeapGraph, promise: number): boolean {
  return graph.someEdge(
    promise,
    (edge) =>
      graph.typeOfEdge(edge) === 'property' &&
      /^(?:closure|object)$/.test(graph.typeOf(graph.targetOf(edge))) &&
      graph.nameOfEdge(edge) !== '__proto__' &&
      !graph.nameOfEdge(edge).startsWith('<symbol'),
  );
}

/** V8's own structures have hidden references. Native code can settle any promise that it holds. */
function canSettle(graph: HeapGraph, code: HeapCode, edge: number): boolean {
  const [from, type] = [graph.sourceOf(edge), graph.typeOfEdge(edge)];
  if (code.isScope(from)) return type !== 'context';
  if (graph.typeOf(from) === 'synthetic' || graph.typeOf(from) === 'native') return graph.nameOf(from) !== '(Stack roots)';
  if (type === 'hidden' && !/PropertyArray|Cell$|SourceTextModule/.test(graph.nameOf(from))) return true;
  return graph
    .retainersOf(from)
    .some((outer) => /^(?:\((?:Global|Traced) handles\)|system \/ NativeContext|Node \/ )/.test(graph.nameOf(graph.sourceOf(outer))));
}

export function isFailure(graph: HeapGraph, edge: number): boolean {
  return graph.nameOfEdge(edge) === 'error' || graph.nameOf(graph.follow(graph.sourceOf(edge), 'code')).includes('DefaultReject');
}

export function isRoot(graph: HeapGraph, code: HeapCode, node: number): boolean {
  return (
    graph.typeOf(node) === 'synthetic' ||
    graph.typeOf(node) === 'native' ||
    /^system \/ (?:NativeContext|SourceTextModule)/.test(graph.nameOf(node)) ||
    code.isOutermostScope(node)
  );
}

/** The variable of the user that an edge is. A local variable with `resolve` or a function of the user only leads to the real holder. */
export function variableAt(graph: HeapGraph, code: HeapCode, edge: number): string {
  const [from, to, name] = [graph.sourceOf(edge), graph.targetOf(edge), graph.nameOfEdge(edge)];
  if (graph.nameOf(to) === 'system / Cell') return exportedName(graph, edge);
  if (/^(?:global|Object \[global\])\b/.test(graph.nameOf(from)) && graph.typeOfEdge(edge) === 'property')
    return code.isInCode(name) ? name : '';
  if (graph.typeOfEdge(edge) !== 'context' || name === 'this' || name.startsWith('.') || !code.isUsers(from)) return '';
  const isOwnFunction = graph.typeOf(to) === 'closure' && (code.fileOf(to) === '' || code.isUsers(to));
  return isOwnFunction && !code.isOutermostScope(from) ? '' : name;
}

/** An exported variable is a cell, which follows its name in the table of its module. */
function exportedName(graph: HeapGraph, edge: number): string {
  const key = graph.targetOf(edge - 1);
  return graph.sourceOf(edge - 1) === graph.sourceOf(edge) &&
    graph.typeOf(graph.sourceOf(edge)) === 'array' &&
    graph.typeOf(key) === 'string'
    ? graph.nameOf(key)
    : '';
}
