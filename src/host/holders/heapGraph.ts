// The objects of a V8 heap snapshot and their references, in both directions.

import { entryOf } from '../../model/entryOf.ts';

export interface HeapColumns {
  readonly nodeTypes: readonly string[];
  readonly edgeTypes: readonly string[];
  /** Only the names of objects and references, and short texts. */
  readonly strings: readonly string[];
  readonly nodeType: Uint8Array;
  readonly nodeName: Uint32Array;
  /** The references of node `n` are [firstEdge[n], firstEdge[n + 1]). */
  readonly firstEdge: Uint32Array;
  readonly edgeType: Uint8Array;
  readonly edgeName: Uint32Array;
  readonly edgeTarget: Uint32Array;
}

/** A larger object is searched once for each name, because each member of a collection leads back to it. */
const maxScannedEdges = 64;

/** Needs 13 bytes for each object, and 17 for each reference. */
export class HeapGraph {
  readonly size: number;
  readonly #columns: HeapColumns;
  readonly #edgeSource: Uint32Array;
  readonly #firstRetainer: Uint32Array;
  readonly #retainers: Uint32Array;
  readonly #followed = new Map<string, number>();

  constructor(columns: HeapColumns) {
    const { firstEdge, edgeTarget } = columns;
    this.#columns = columns;
    this.size = columns.nodeType.length;
    this.#edgeSource = new Uint32Array(edgeTarget.length);
    this.#retainers = new Uint32Array(edgeTarget.length);
    const first = new Uint32Array(this.size + 1);
    for (const target of edgeTarget) first[target]!++;
    for (let node = 1; node <= this.size; node++) first[node]! += first[node - 1]!;
    for (let node = this.size - 1; node >= 0; node--)
      for (let edge = firstEdge[node + 1]! - 1; edge >= firstEdge[node]!; edge--) {
        this.#edgeSource[edge] = node;
        this.#retainers[--first[edgeTarget[edge]!]!] = edge;
      }
    this.#firstRetainer = first;
  }

  /** `object`, `closure`, `array`, `hidden`, `code`, `synthetic` for the roots, and others. */
  typeOf(node: number): string {
    return this.#columns.nodeTypes[this.#columns.nodeType[node]!] ?? '';
  }

  /** The class of an object, the name of a function, or the text of a short string. */
  nameOf(node: number): string {
    return this.#columns.strings[this.#columns.nodeName[node]!] ?? '';
  }

  /** `context` for a variable, `property`, `element`, `internal`, `hidden`, `shortcut` or `weak`. */
  typeOfEdge(edge: number): string {
    return this.#columns.edgeTypes[this.#columns.edgeType[edge]!] ?? '';
  }

  /** Empty for the references that only have an index. */
  nameOfEdge(edge: number): string {
    const type = this.typeOfEdge(edge);
    return type === 'element' || type === 'hidden' ? '' : (this.#columns.strings[this.#columns.edgeName[edge]!] ?? '');
  }

  sourceOf(edge: number): number {
    return this.#edgeSource[edge]!;
  }

  targetOf(edge: number): number {
    return this.#columns.edgeTarget[edge]!;
  }

  /** The edges that lead to a node. */
  retainersOf(node: number): Uint32Array {
    return this.#retainers.subarray(this.#firstRetainer[node], this.#firstRetainer[node + 1]);
  }

  someEdge(node: number, matches: (edge: number) => boolean): boolean {
    const { firstEdge } = this.#columns;
    for (let edge = firstEdge[node]!; edge < firstEdge[node + 1]!; edge++) if (matches(edge)) return true;
    return false;
  }

  /** The target of the first reference with this name; −1 if there is none, or `node` is −1. */
  follow(node: number, name: string): number {
    const { firstEdge } = this.#columns;
    if (node < 0 || firstEdge[node + 1]! - firstEdge[node]! <= maxScannedEdges) return this.#scan(node, name);
    return entryOf(this.#followed, `${node} ${name}`, () => this.#scan(node, name));
  }

  #scan(node: number, name: string): number {
    const { firstEdge } = this.#columns;
    for (let edge = firstEdge[node] ?? 0; node >= 0 && edge < firstEdge[node + 1]!; edge++)
      if (this.nameOfEdge(edge) === name) return this.targetOf(edge);
    return -1;
  }
}
