// The edges of a directed graph whose nodes are numbers, without an object for each node.

import { IntegerColumn } from '../../model/columns/integerColumn.ts';

/** For each node, a list of nodes. */
export class Edges {
  /** By node: where its list starts in `#targets`, and its length. */
  #first = new IntegerColumn();
  #count = new IntegerColumn();
  #targets = new IntegerColumn();

  /** Its list is empty. */
  addNode(): void {
    this.#first.push(0);
    this.#count.push(0);
  }

  /** Replaces the list of a node. */
  set(node: number, targets: readonly number[]): void {
    this.#first.set(node, this.#targets.length);
    this.#count.set(node, targets.length);
    for (const target of targets) this.#targets.push(target);
  }

  count(node: number): number {
    return this.#count.at(node);
  }

  /** −1 if the list is shorter, or if `node` is −1. */
  at(node: number, position: number): number {
    return node >= 0 && position < this.count(node) ? this.#targets.at(this.#first.at(node) + position) : -1;
  }

  /** A copy of the list. */
  of(node: number): number[] {
    const targets = new Array<number>(this.count(node));
    for (let at = 0; at < targets.length; at++) targets[at] = this.at(node, at);
    return targets;
  }

  /** The same edges in the other direction. Each list is ascending. O(nodes + edges). */
  reversed(): Edges {
    const [first, count, targets] = [this.#first, this.#count, this.#targets].map(({ length }) => new IntegerColumn(length));
    this.#visit((_, target) => count.set(target, count.at(target) + 1));
    for (let node = 0, next = 0; node < first.length; node++) {
      first.set(node, next);
      next += count.at(node);
      count.set(node, 0);
    }
    this.#visit((node, target) => {
      targets.set(first.at(target) + count.at(target), node);
      count.set(target, count.at(target) + 1);
    });
    const result = new Edges();
    [result.#first, result.#count, result.#targets] = [first, count, targets];
    return result;
  }

  #visit(visit: (node: number, target: number) => void): void {
    for (let node = 0; node < this.#first.length; node++) for (let at = 0; at < this.count(node); at++) visit(node, this.at(node, at));
  }
}
