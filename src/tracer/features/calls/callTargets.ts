// Records which outgoing calls repeat a failed or an open one. Their URLs stay in memory, and the trace gets only a number for each.

import { refuse } from '../../base/refusals.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { HttpCall } from '../../resources/httpMessages.ts';
import { RecentValues } from '../sharedState/recentValues.ts';
import type { CallBody } from './callBodies.ts';

export interface Target {
  readonly id: number;
  hasFailed: boolean;
  /** The start of its last call, until that ends; otherwise 0. */
  openNs: number;
  /** The body of that open call. */
  openBody: CallBody | undefined;
}

const maxKeyLength = 500;

export class CallTargets {
  readonly #recorder: Recorder;
  readonly #targets = new RecentValues<Target>();
  #lastId = 0;

  constructor(recorder: Recorder) {
    this.#recorder = recorder;
  }

  /** To be called right after the record of the call's start. */
  open({ method, host, path, bodyLength }: HttpCall, startNs: number, body: CallBody | undefined): Target | undefined {
    const key = `${method} ${host} ${path} ${typeof bodyLength === 'number' ? bodyLength : ''}`;
    if (key.length > maxKeyLength) return refuse('details');
    const target =
      this.#targets.get(key) ?? this.#targets.set(key, { id: ++this.#lastId, hasFailed: false, openNs: 0, openBody: undefined });
    if (target.hasFailed || target.openNs !== 0) {
      this.#recorder.observe('callRepeated', 0, { target: target.id, openNs: target.openNs }, true);
      target.openBody?.want();
      body?.want();
    }
    target.openNs = startNs;
    target.openBody = body;
    return target;
  }

  fail(target: Target, callNs: number): void {
    target.hasFailed = true;
    this.#recorder.observe('callFailed', 0, { callNs, target: target.id });
  }

  close(target: Target, callNs: number, hasFailed: boolean): void {
    if (hasFailed) this.fail(target, callNs);
    if (target.openNs !== callNs) return;
    target.openNs = 0;
    target.openBody = undefined;
  }
}
