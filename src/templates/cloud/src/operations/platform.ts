// What a cloud platform offers, so that the same operations run in a simulation and on real processes.

import type { Annotations } from './annotations.ts';

export interface Instance {
  readonly name: string;
  /** Resolves with whether the request succeeded. It fails while the instance warms up, and if it dies before it answers. */
  get(path: '/health' | '/work'): Promise<boolean>;
  kill(): void;
}

export interface Platform {
  nowMs(): number;
  sleep(delayMs: number): Promise<void>;
  launch(name: string): Promise<Instance>;
  readonly annotations: Annotations;
}

export const warmUpMs = 60;
export const workMs = 100;
