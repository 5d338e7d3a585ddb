// The edges of a directed graph whose nodes are numbers, without an object for each node.

import { IntegerColumn } from '../../model/columns/integerColumn.ts';

/** For each node, a list of nodes. Most lists have at most one, and need only four bytes. */
export class Edges {
  /** By node: 0 for an empty list, its only target plus 1, or the complement (~) of the position of its list in `#lists`. */
  readonly #heads: IntegerColumn;
  /** The longer lists, each after its length. */
  readonly #lists = new IntegerColumn();

  /** Starts with `size` nodes without edges. */
  constructor(size = 0) {
    this.#heads = new IntegerColumn(size);
  }

  /** Its list is empty. */
  addNode(): void {
    this.#heads.push(0);
  }

  /** Replaces the list of a node. */
  set(node: number, targets: readonly number[]): void {
    if (targets.length === 1 && targets[0] >= 0) this.#heads.set(node, targets[0] + 1);
    else if (targets.length === 0) this.#heads.set(node, 0);
    else {
      this.#heads.set(node, ~this.#lists.length);
      this.#lists.push(targets.length);
      for (const target of targets) this.#lists.push(target);
    }
  }

  count(node: number): number {
    const head = this.#heads.at(node);
    return head < 0 ? this.#lists.at(~head) : Math.min(head, 1);
  }

  /** −1 if the list is shorter, or if `node` is −1. */
  at(node: number, position: number): number {
    if (!(node >= 0 && position < this.count(node))) return -1;
    const head = this.#heads.at(node);
    return head < 0 ? this.#lists.at(~head + 1 + position) : head - 1;
  }

  /** A copy of the list. */
  of(node: number): number[] {
    const targets = new Array<number>(this.count(node));
    for (let at = 0; at < targets.length; at++) targets[at] = this.at(node, at);
    return targets;
  }

  /** The same edges in the other direction. Each list is ascending. O(nodes + edges). */
  reversed(): Edges {
    const result = new Edges(this.#heads.length);
    const [heads, lists] = [result.#heads, result.#lists];
    this.#visit((_, target) => heads.set(target, heads.at(target) + 1));
    for (let node = 0; node < heads.length; node++) {
      const count = heads.at(node);
      if (count < 2) continue;
      heads.set(node, ~lists.length);
      for (let at = 0; at <= count; at++) lists.push(0);
    }
    this.#visit((node, target) => {
      const head = heads.at(target);
      if (head >= 0) return heads.set(target, node + 1);
      lists.set(~head, lists.at(~head) + 1);
      lists.set(~head + lists.at(~head), node);
    });
    return result;
  }

  #visit(visit: (node: number, target: number) => void): void {
    for (let node = 0; node < this.#heads.length; node++) for (let at = 0; at < this.count(node); at++) visit(node, this.at(node, at));
  }
}
