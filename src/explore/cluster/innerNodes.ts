// Adds the nodes that share a thread, and knows which of them a new socket belongs to.

import { innerId } from '../../model/schedule/innerNodes.ts';
import { nameInnerNodes } from '../../model/texts/innerNames.ts';
import type { Addresses } from './addresses.ts';
import { SimulatedNode, type Stage } from './stage.ts';

export class InnerNodes {
  readonly #stage: Stage;
  readonly #addresses: Addresses;
  /** The latest socket that a thread with `--instances` has claimed. It binds or connects next. */
  #claim: { readonly id: string; readonly node: SimulatedNode } | undefined;
  /** The UDP sockets of the first thread at ports that the program has chosen. */
  #sockets: readonly string[] = [];

  constructor(stage: Stage, addresses: Addresses) {
    this.#stage = stage;
    this.#addresses = addresses;
  }

  addInstance(host: SimulatedNode, name: string): void {
    this.#add(host, name, name);
    const threads = this.#stage.nodes.filter((node) => node.host === node);
    if (threads.length === 1 && name !== host.name) return;
    const names = nameInnerNodes(threads.map((thread) => ({ name: thread.name, inner: [...thread.inner.keys()] })));
    for (const [thread, { inner }] of threads.entries())
      for (const [at, node] of [...inner.values()].entries()) node.givenName = names[thread]![at]!;
  }

  /** Returns the new owner of the socket. */
  claim(host: SimulatedNode, id: string, name: string): SimulatedNode {
    this.#claim = { id, node: host.inner.get(name) ?? host };
    return this.#claim.node;
  }

  ownerOf(host: SimulatedNode, id: string): SimulatedNode {
    return this.#claim?.id === id ? this.#claim.node : host;
  }

  /** Without `--instances`, each of several UDP ports is a node. A process among others of a cluster stays one node, whatever ports it has. */
  addPort(host: SimulatedNode, id: string): void {
    if (this.#claim !== undefined || host !== this.#stage.nodes[0] || this.#stage.machine.names.starts.length > 1) return;
    const bindings = [...this.#sockets, id].flatMap((each) => this.#addresses.find(each) ?? []);
    this.#sockets = bindings.map((binding) => binding.id);
    if (host.inner.size === 0 && new Set(bindings.map(({ address }) => address.port)).size < 2) return;
    const ports = bindings.map(({ address }) => `:${address.port}`);
    const [names] = nameInnerNodes([{ name: host.name, inner: ports }]);
    for (const [at, binding] of bindings.entries()) binding.node = this.#add(host, ports[at]!, names![at]!);
  }

  /** After a restart of its process, it is the same node. */
  #add(host: SimulatedNode, name: string, givenName: string): SimulatedNode {
    const node = host.inner.get(name) ?? new SimulatedNode(innerId(host.id, name), givenName, host, null, this.#stage.machine.disk);
    if (!host.inner.has(name)) this.#stage.nodes.push(node);
    host.inner.set(name, node);
    return Object.assign(node, { host, status: 'up', isServer: true, hasRun: true });
  }
}
