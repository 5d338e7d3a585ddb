// Tells Trace Concurrency about the requests and steps of an operation, in the time of the narration.

import { trace } from '../runtime/annotations.ts';

const balancer = 'Balancer';
export const nodeOf = (instance: string) => `Instance ${instance}`;

export type Annotations = ReturnType<typeof createAnnotations>;

/** A request and its response have the same id. */
export function createAnnotations(nowMs: () => number, isOn = true) {
  function publish(node: string, values: object, timeMs = nowMs()): void {
    if (isOn) trace.publish({ node, timeMs, ...values });
  }
  return {
    request: (id: string, instance: string, path: string) => publish(balancer, { send: id, to: nodeOf(instance), name: `GET ${path}` }),
    arrival: (id: string, instance: string) => publish(nodeOf(instance), { receive: id }),
    response: (id: string, instance: string, status: number) =>
      publish(nodeOf(instance), { send: id, to: balancer, name: String(status), reply: true }),
    answer: (id: string) => publish(balancer, { receive: id }),
    rotation: (instances: readonly string[]) => publish(balancer, { state: { status: `sends to ${instances.join(' and ') || 'none'}` } }),
    step: (instance: string, text: string, atMs: number) => publish(balancer, { mark: `${nodeOf(instance)} ${text}` }, atMs),
    kill: (instance: string) => publish(nodeOf(instance), { down: 'killed' }),
  };
}
