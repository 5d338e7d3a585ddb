// Writes the contents of commands, and has the hasher and the shapers of a thread.

import { observationTypes } from '../../../../model/facts/observations.ts';
import { refuse } from '../../../base/refusals.ts';
import type { Recorder } from '../../../recording/recorder.ts';
import { shared, type Tracer } from '../../../sources/feature.ts';
import { type ContentTools, type Draft, markUnreadable } from './draft.ts';
import { SqlShaper } from './sqlShaper.ts';
import type { Dialect } from './sqlTokens.ts';
import { ValueHasher } from './valueHasher.ts';

const maxTextLength = 16_384;
/** Of all different shapes and lists of columns, which stay in memory. */
const maxTotalLength = 2_000_000;
const { code } = observationTypes.commandContent;

export class ContentRecorder implements ContentTools {
  readonly hasher: ValueHasher;
  readonly #recorder: Recorder;
  readonly #shapers: Partial<Record<Dialect, SqlShaper>> = {};
  readonly #ids = new Map<string, number>();
  #totalLength = 0;
  /** Reused for each record. */
  readonly #values: number[] = [];

  constructor(recorder: Recorder, secret: string) {
    this.#recorder = recorder;
    this.hasher = new ValueHasher(secret);
  }

  get isRecording(): boolean {
    return this.#recorder.hasFullDetail;
  }

  shaperOf(dialect: Dialect): SqlShaper {
    this.#shapers[dialect] ??= new SqlShaper(this.hasher, dialect);
    return this.#shapers[dialect];
  }

  /** To be called between the first and the last record of the command with this id. Does not read the clock. */
  write(command: number, draft: Draft): void {
    if (draft.shape === null || !this.isRecording) return;
    const columns = this.#idOf(draft.columns);
    const shape = columns === 0 && draft.columns !== '' ? 0 : this.#idOf(draft.shape);
    if (shape === 0) markUnreadable(draft);
    const { inputs, cells } = draft;
    // The fields of the observation `commandContent`, in their order.
    const values = this.#values;
    let count = 0;
    values[count++] = command;
    values[count++] = shape;
    values[count++] = shape === 0 ? 0 : columns;
    values[count++] = draft.database;
    values[count++] = draft.count + 1;
    values[count++] = inputs.length;
    for (let at = 0; at < inputs.length; at++) values[count++] = inputs[at]!;
    for (let at = 0; at < cells.length; at++) values[count++] = cells[at]!;
    this.#recorder.begin(3 * count).observation(this.#recorder.clock.time, code, 0, values, count);
  }

  /** 0 if the text is empty, or has no room. */
  #idOf(text: string): number {
    if (text === '' || text.length > maxTextLength) return 0;
    const known = this.#ids.get(text);
    if (known !== undefined) return known;
    if (this.#totalLength > maxTotalLength) return refuse('details') ?? 0;
    this.#totalLength += text.length;
    const id = this.#recorder.intern(text);
    this.#ids.set(text, id);
    return id;
  }
}

/** Undefined if the run records no contents. */
export const contentsOf: (tracer: Tracer) => ContentRecorder | undefined = shared(({ recorder, contract }) =>
  contract.valueSecret === undefined ? undefined : new ContentRecorder(recorder, contract.valueSecret),
);
