// Records which streams are piped together, and when each of them is busy or held up by the next.
//
// The registry reads states only every few milliseconds, which is too rare for shares of time. These are read before each callback.

import type { BridgeSide, StageState } from '../../../model/kinds/thingKinds.ts';
import { Budget } from '../../base/budget.ts';
import { guarded } from '../../base/guard.ts';
import { SafeWeakRef } from '../../base/intrinsics.ts';
import { getSymbolProperty } from '../../base/properties.ts';
import { retain } from '../../resources/registry.ts';
import { streamState } from '../../resources/states.ts';
import type { Tracer } from '../../sources/feature.ts';
import { historyOf } from './history.ts';

interface Stage {
  readonly id: number;
  readonly stream: { deref(): object | undefined };
  state: StageState;
}

/** Reading one takes less than a microsecond. Streams that end make room. */
const maxStages = 16;
const pipelineScript = 'node:internal/streams/pipeline';

export class StageStates {
  readonly #tracer: Tracer;
  readonly #stages: Stage[] = [];
  /** A server can read the body of each request with such a listener. */
  readonly #stackBudget = new Budget(50, 200e6);

  constructor(tracer: Tracer) {
    this.#tracer = tracer;
  }

  pipe(source: object, target: object): void {
    const { recorder, resources } = this.#tracer;
    const thing = this.#idOf(source);
    const next = this.#idOf(target);
    if (!recorder.hasFullDetail || thing === 0 || next === 0 || this.#stages.length + 2 > maxStages) return;
    this.#follow(thing, source);
    this.#follow(next, target);
    recorder.observe('streamPiped', 0, { thing, target: next });
    resources.beforeTurn = this.read;
  }

  /** To be called when a stream gets a listener that `pipeline` adds to connect it to a function. Other code adds such listeners too. */
  bridge(stream: object, side: BridgeSide): void {
    const { recorder, resources, stacks } = this.#tracer;
    const thing = this.#idOf(stream);
    if (!recorder.hasFullDetail || thing === 0 || this.#stages.length >= maxStages) return;
    if (!this.#stackBudget.take(recorder.clock.time) || !stacks.places?.isCalledFrom(pipelineScript)) return;
    this.#follow(thing, stream);
    recorder.observe('streamBridged', 0, { thing, side });
    resources.beforeTurn = this.read;
  }

  readonly read = (): void => {
    if (this.#stages.length === 0) return;
    const hasStages = guarded('history', () => this.#tracer.recorder.hasFullDetail && retain(this.#stages, this.#update));
    if (hasStages) return;
    this.#stages.length = 0;
    this.#tracer.resources.beforeTurn = undefined;
  };

  /** 0 for a stream that has no records. */
  #idOf(stream: object): number {
    const resource = this.#tracer.registry.of(stream);
    return historyOf(resource)?.isDescribed ? resource!.id : 0;
  }

  #follow(id: number, stream: object): void {
    for (let at = 0; at < this.#stages.length; at++) if (this.#stages[at]!.id === id) return;
    this.#stages[this.#stages.length] = { id, stream: new SafeWeakRef(stream), state: 'idle' };
  }

  /** Returns whether to read it again. */
  readonly #update = (stage: Stage): boolean => {
    const stream = stage.stream.deref();
    const state = stream && stateOf(stream);
    const shown = state ?? 'idle';
    if (shown !== stage.state) this.#tracer.recorder.observe('stageState', 0, { thing: stage.id, state: shown }, true);
    stage.state = shown;
    return state !== undefined;
  };
}

/** Undefined once the stream has ended. */
function stateOf(stream: object): StageState | undefined {
  const output = streamState(stream, '_readableState');
  const input = streamState(stream, '_writableState');
  if (output?.destroyed || input?.destroyed || ((output?.endEmitted ?? true) && (input?.finished ?? true))) return undefined;
  // A transform stream keeps the callback of its last write until its output is read.
  if (input?.writing) return output !== undefined && typeof getSymbolProperty(stream, 'kCallback') === 'function' ? 'held' : 'busy';
  if (input === undefined && output?.reading) return 'busy';
  const isFull = output !== undefined && output.length > 0 && (output.length >= output.highWaterMark || output.ended);
  return isFull && output.flowing === false ? 'held' : 'idle';
}
