// What the Messages view needs from an editor to vary a simulated run, or to take it step by step.

import type { StepState } from '../../src/model/schedule/steps.ts';
import type { ViewMessage } from '../../src/protocol/editorMessages.ts';
import type { StepRequest, Variation } from '../../src/protocol/simulatedRuns.ts';
import { createStore, type Store } from '../state/viewState.ts';

export interface SimulationHost {
  /** The state is null unless the user takes this run step by step. */
  readonly steps: Store<{ readonly state: StepState | null }>;
  vary(variation: Variation): void;
  takeStep(request: StepRequest): void;
}

export function createSimulationHost(post: (message: ViewMessage) => void): SimulationHost {
  return {
    steps: createStore<{ readonly state: StepState | null }>({ state: null }),
    vary: (variation) => post({ kind: 'vary', variation }),
    takeStep: (request) => post({ kind: 'takeStep', request }),
  };
}
