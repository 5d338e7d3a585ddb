// The instances behind a load balancer, and the history of what happens to them.

import type { Instance, Platform } from './platform.ts';

export const steps = {
  launched: 'is running, but not ready yet',
  added: 'joins the rotation',
  removed: 'leaves the rotation',
  drained: 'has answered its last request',
  killed: 'is killed',
  healthy: 'passes its health checks',
  unhealthy: 'fails its health checks',
};

export type Step = keyof typeof steps;
export type Note = { kind: Step | 'sent' | 'answered' | 'lost'; instance: string; atMs: number };
export type Operation = (fleet: Fleet) => Promise<void>;

export class Fleet {
  readonly platform: Platform;
  readonly history: Note[] = [];
  /** The instances that get new requests, in turn. */
  rotation: readonly Instance[] = [];
  readonly #inFlight = new Map<Promise<boolean>, Instance>();
  #turn = 0;

  constructor(platform: Platform) {
    this.platform = platform;
  }

  /** Never retries, because a retry would hide the loss, and is only safe for idempotent requests. */
  async forwardRequest(): Promise<void> {
    if (this.rotation.length === 0) return this.#record('lost', 'an empty rotation');
    const instance = this.rotation[this.#turn++ % this.rotation.length];
    this.#record('sent', instance.name);
    const request = instance.get('/work');
    this.#inFlight.set(request, instance);
    this.#record((await request) ? 'answered' : 'lost', instance.name);
    this.#inFlight.delete(request);
  }

  async launch(name: string): Promise<Instance> {
    const instance = await this.platform.launch(name);
    this.note('launched', instance);
    return instance;
  }

  add(instance: Instance): void {
    this.rotation = [...this.rotation, instance];
    this.note('added', instance);
  }

  remove(instance: Instance): void {
    this.rotation = this.rotation.filter((other) => other !== instance);
    this.note('removed', instance);
  }

  /** Waits for the requests that the instance has now. */
  async drain(instance: Instance): Promise<void> {
    await Promise.all([...this.#inFlight].filter(([, server]) => server === instance).map(([request]) => request));
    this.note('drained', instance);
  }

  kill(instance: Instance): void {
    instance.kill();
    this.note('killed', instance);
  }

  note(step: Step, { name }: Instance): void {
    const { annotations } = this.platform;
    this.#record(step, name);
    annotations.step(name, steps[step], this.history.at(-1)!.atMs);
    annotations.rotation(this.rotation.map((instance) => instance.name));
  }

  #record(kind: Note['kind'], instance: string): void {
    this.history.push({ kind, instance, atMs: this.platform.nowMs() });
  }
}
