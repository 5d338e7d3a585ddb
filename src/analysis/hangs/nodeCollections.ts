// Sets and maps of the nodes of a wait-for graph. With a million nodes, they are many times faster than `Set` and `Map`.

interface Indexed {
  readonly index: number;
}

/** Creating one takes O(graph). */
export class NodeSet {
  readonly #has: Uint8Array;

  constructor(graph: { readonly nodes: readonly Indexed[] }, members: readonly Indexed[] = []) {
    this.#has = new Uint8Array(graph.nodes.length);
    for (const node of members) this.add(node);
  }

  has({ index }: Indexed): boolean {
    return this.#has[index] === 1;
  }

  add({ index }: Indexed): void {
    this.#has[index] = 1;
  }
}

/** Its keys are the rows of a table. */
export class NodeMap<Node> {
  readonly #byRow: (Node | undefined)[] = [];
  readonly #values: Node[] = [];

  set(row: number, node: Node): void {
    this.#values.push(node);
    this.#byRow[row] = node;
  }

  get(row: number): Node | undefined {
    return this.#byRow[row];
  }

  has(row: number): boolean {
    return this.#byRow[row] !== undefined;
  }

  /** In the order in which they were set. */
  values(): readonly Node[] {
    return this.#values;
  }
}
