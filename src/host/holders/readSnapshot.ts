// Reads a V8 heap snapshot as a stream. It keeps the numbers in columns, and drops the long strings of the program.

import type { HeapColumns } from './heapGraph.ts';

interface Header {
  readonly meta: {
    readonly node_fields: readonly string[];
    readonly node_types: readonly [readonly string[]];
    readonly edge_types: readonly [readonly string[]];
  };
  readonly node_count: number;
  readonly edge_count: number;
}

/** Fills a buffer with the next bytes. @returns their number; 0 at the end */
export type ReadBytes = (buffer: Uint8Array) => number;

const maxHeaderBytes = 1e5;
/** Enough for the path of a script. */
const maxNameBytes = 1000;
/** Enough for a number, or the name of a field. */
const maxTextBytes = 40;
const [quote, backslash, comma, closing, zero, nine] = Buffer.from('"\\,]09') as unknown as [
  number,
  number,
  number,
  number,
  number,
  number,
];

/** @throws Error if the bytes end early, or are no snapshot */
export function readSnapshot(read: ReadBytes): HeapColumns {
  const input = new Input(read);
  const start = input.readUntil('"nodes":[', maxHeaderBytes);
  const { meta, node_count: nodes, edge_count: edges } = (JSON.parse(`${start}]}`) as { snapshot: Header }).snapshot;
  const width = meta.node_fields.length;
  const [typeAt, nameAt, countAt] = ['type', 'name', 'edge_count'].map((field) => meta.node_fields.indexOf(field)) as [
    number,
    number,
    number,
  ];
  const columns = {
    nodeTypes: meta.node_types[0],
    edgeTypes: meta.edge_types[0],
    nodeType: new Uint8Array(nodes),
    nodeName: new Uint32Array(nodes),
    firstEdge: new Uint32Array(nodes + 1),
    edgeType: new Uint8Array(edges),
    edgeName: new Uint32Array(edges),
    edgeTarget: new Uint32Array(edges),
  };
  for (let node = 0; node < nodes; node++)
    for (let field = 0; field < width; field++) {
      const value = input.readNumber();
      if (field === typeAt) columns.nodeType[node] = value;
      else if (field === nameAt) columns.nodeName[node] = value;
      else if (field === countAt) columns.firstEdge[node + 1] = columns.firstEdge[node]! + value;
    }
  input.readUntil('"edges":[', 0);
  for (let edge = 0; edge < edges; edge++) {
    columns.edgeType[edge] = input.readNumber();
    columns.edgeName[edge] = input.readNumber();
    columns.edgeTarget[edge] = input.readNumber() / width;
  }
  input.readUntil('"strings":[', 0);
  const names = new Set(columns.nodeName.filter((_, node) => !columns.nodeTypes[columns.nodeType[node]!]!.endsWith('string')));
  const strings: string[] = [];
  while (input.skipToString()) strings.push(input.readString(names.has(strings.length) ? maxNameBytes : maxTextBytes));
  return { ...columns, strings };
}

class Input {
  readonly #read: ReadBytes;
  readonly #buffer = new Uint8Array(1 << 16);
  readonly #text = Buffer.alloc(maxNameBytes);
  #at = 0;
  #end = 0;

  constructor(read: ReadBytes) {
    this.#read = read;
  }

  #next(): number {
    if (this.#at === this.#end) {
      [this.#at, this.#end] = [0, this.#read(this.#buffer)];
      if (this.#end === 0) throw new Error('The snapshot is incomplete.');
    }
    return this.#buffer[this.#at++]!;
  }

  /** @returns the first `maxBytes` up to and including the marker, which starts with a quote */
  readUntil(marker: string, maxBytes: number): string {
    let text = '';
    for (let matched = 0; matched < marker.length;) {
      const byte = this.#next();
      if (text.length < maxBytes) text += String.fromCharCode(byte);
      matched = byte === marker.charCodeAt(matched) ? matched + 1 : Number(byte === quote);
    }
    return text;
  }

  /** Also reads the comma or bracket after it. */
  readNumber(): number {
    let value = 0;
    for (let byte = this.#next(); byte !== comma && byte !== closing; byte = this.#next())
      if (byte >= zero && byte <= nine) value = value * 10 + byte - zero;
    return value;
  }

  /** @returns false at the end of the list */
  skipToString(): boolean {
    let byte = this.#next();
    while (byte !== quote && byte !== closing) byte = this.#next();
    return byte === quote;
  }

  /** Empty if it is longer than `maxBytes`. */
  readString(maxBytes: number): string {
    let length = 0;
    let hasEscapes = false;
    for (let byte = this.#next(), isEscaped = false; isEscaped || byte !== quote; byte = this.#next()) {
      isEscaped = !isEscaped && byte === backslash;
      hasEscapes ||= isEscaped;
      if (length++ < maxBytes) this.#text[length - 1] = byte;
    }
    const text = length > maxBytes ? '' : this.#text.toString('utf8', 0, length);
    return hasEscapes ? (JSON.parse(`"${text}"`) as string) : text;
  }
}
