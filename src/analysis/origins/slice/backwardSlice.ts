// Computes the backward slice of some values, the nearest rows first.

import { countBefore } from '../../../model/columns/binarySearch.ts';
import type { ValueIndex } from '../../../model/trace/values.ts';
import type { ValueLog } from '../../values/valueLog.ts';
import { followRow } from './followRow.ts';
import { followContents, followCopied } from './reads.ts';
import type { Reason } from './reasons.ts';
import type { Dependence, Handover, OriginLink, SliceNode, SliceRead, Slicer } from './slicer.ts';

export type SliceStep = OriginLink & { readonly node: SliceNode };

/** Each list is in the order in which it was found. */
export interface Slice {
  readonly steps: SliceStep[];
  readonly reads: SliceRead[];
  readonly handovers: (Handover & { readonly node: SliceNode })[];
  /** Whether it has more than {@link maxNodes} rows. */
  isCut: boolean;
}

type NodeFilter = (node: SliceNode) => boolean;

const maxNodes = 25_000;
/** Further rows of a spot wait until all else is done, so that a loop or a recursion can't use up the nodes. */
const promptVisits = 24;
const distances: Readonly<Record<Dependence, number>> = { same: 0, data: 1, address: 2, control: 3 };
const distancePerRank = 1 / 8;
/** An operand that contains the value in question is nearer by this factor. */
const likeness = 0.25;

/** `includes`: limits the slice to the nodes that it accepts. */
export function backwardSlice(
  log: ValueLog,
  rows: readonly ValueIndex[],
  reasons: readonly Reason[] = [],
  includes: NodeFilter = () => true,
): Slice {
  const search = new Search(log, includes);
  const start = {
    sought: null,
    parent: undefined,
    dependence: 'same' as const,
    passing: undefined,
    distance: 0,
    indirections: 0,
    lastRead: undefined,
  };
  for (const row of rows) search.add({ row, subject: row, asOf: row, ...start });
  const steps = reasons.map(({ type, row }): SliceStep => {
    // An error is mostly what the question is about.
    const way = type === 'caught' ? start : { ...start, distance: distances.control, indirections: 1 };
    const node = { row, subject: row, asOf: -1, ...way };
    search.add(node);
    return { type, kind: 'reason', from: row, node };
  });
  const slice = search.run();
  return { ...slice, steps: [...steps, ...slice.steps] };
}

class Search {
  readonly #log: ValueLog;
  readonly #includes: NodeFilter;
  readonly #slice: Slice = { steps: [], reads: [], handovers: [], isCut: false };
  /** The nearest is the last. */
  readonly #open: SliceNode[] = [];
  /** By their indirections, up to 2. Each is a queue. */
  readonly #postponed: readonly SliceNode[][] = [[], [], []];
  readonly #seen = new Set<string>();
  readonly #visits = new Map<number, number>();

  constructor(log: ValueLog, includes: NodeFilter) {
    this.#includes = includes;
    this.#log = log;
  }

  add(node: SliceNode): void {
    if (node.row < 0 || !this.#log.hasValue(node.row) || !this.#includes(node)) return;
    const position = countBefore(this.#open.length, (each) => this.#open[each].distance > node.distance);
    if (this.#isFrequent(node)) this.#postpone(node);
    else this.#open.splice(position, 0, node);
  }

  run(): Slice {
    for (let count = 0; count < maxNodes;) {
      const next = this.#open.pop();
      const node = next ?? this.#postponed.find((queue) => queue.length > 0)?.shift();
      if (node === undefined) return this.#slice;
      if (next !== undefined && this.#isFrequent(node)) this.#postpone(node);
      else if (this.#visit(node)) count++;
    }
    return { ...this.#slice, isCut: true };
  }

  #isFrequent({ row }: SliceNode): boolean {
    return (this.#visits.get(this.#log.rows.spot[row]) ?? 0) >= promptVisits;
  }

  #postpone(node: SliceNode): void {
    this.#postponed[Math.min(node.indirections, this.#postponed.length - 1)].push(node);
  }

  /** @returns false if the slice has it already */
  #visit(node: SliceNode): boolean {
    const log = this.#log;
    const { row, sought, asOf } = node;
    const hasContents = log.objectOf(row) !== 0 && asOf >= 0;
    if (!this.#isNew(`${row} ${sought?.key} ${hasContents}`)) return false;
    this.#visits.set(log.rows.spot[row], (this.#visits.get(log.rows.spot[row]) ?? 0) + 1);
    // A message or a spread copies an object. If the original has the sought field with an equal value, only that field matters.
    if (sought !== null && followCopied(log, row, sought, this.#slicerOf(node))) return true;
    if (hasContents && this.#isNew(`object ${log.objectOf(row)}`)) followContents(log, node, this.#slicerOf(node));
    followRow(log, node, this.#slicerOf(node));
    return true;
  }

  #isNew(key: string): boolean {
    return this.#seen.size < this.#seen.add(key).size;
  }

  #slicerOf(node: SliceNode): Slicer {
    const log = this.#log;
    const { steps, reads, handovers } = this.#slice;
    let { lastRead } = node;
    const slicer: Slicer = {
      step: (step) => void steps.push({ ...step, node }),
      handover: (handover) => void handovers.push({ ...handover, node }),
      read: (read) => {
        reads.push({ ...read, node });
        if (read.source !== undefined) lastRead = reads.at(-1);
      },
      copy: (row, passing) => {
        const { name, use } = log.spotOf(node.subject);
        this.add({
          ...node,
          row,
          subject: name === '' || use === 'holder' ? row : node.subject,
          parent: node,
          dependence: 'same',
          passing: passing ?? 'copied',
          lastRead,
        });
      },
      presume: (row, passing) => {
        if (log.objectOf(row) !== 0) return slicer.copy(row, passing);
        slicer.step({ type: 'equalCopy', kind: 'presumed', from: row, isMinor: true });
        slicer.depend(row, 'same');
      },
      depend: (row, dependence, more) => {
        if (row >= 0) this.add({ ...dependentOf(log, node, row, dependence, more), lastRead });
      },
    };
    return slicer;
  }
}

function dependentOf(log: ValueLog, parent: SliceNode, ...[row, dependence, more = {}]: Parameters<Slicer['depend']>): SliceNode {
  const isDirect = dependence === 'same' || dependence === 'data';
  const isSame = log.isSame(row, parent.row);
  const wanted = log.previewOf(parent.sought?.row ?? parent.row).replace(/^'|…?'$/g, '');
  const isAlike = isDirect && (isSame || (wanted.length > 2 && log.previewOf(row).includes(wanted)));
  const { subject = row, asOf = isSame ? parent.asOf : row, sought = isDirect ? parent.sought : null, rank = 0 } = more;
  return {
    row,
    subject,
    asOf: asOf < 0 || log.threadOf(asOf) === log.threadOf(row) ? asOf : row,
    sought,
    parent,
    dependence,
    passing: undefined,
    distance: parent.distance + (distances[dependence] + rank * distancePerRank) * (isAlike ? likeness : 1),
    indirections: parent.indirections + (isDirect ? 0 : 1),
    lastRead: undefined,
  };
}
