// Asks one question about a trace, without a view.

import type { TimelineSource } from '../../protocol/timelineSource.ts';
import type { OpenedTrace } from '../editor/openedTrace.ts';
import { readRepeatedly } from '../findings/followFindings.ts';

/** Takes over the caller's reference to `trace`. A run in progress answers as it is now. Resolves to null if the trace can't be read. */
export function readOnce<Answer>(trace: OpenedTrace, ask: (source: TimelineSource) => Promise<Answer>): Promise<Answer | null> {
  return new Promise((resolve) => {
    const { done, stop } = readRepeatedly(trace, async (source) => {
      await source.whenComplete();
      resolve(await ask(source));
      stop();
    });
    done.catch(() => resolve(null));
  });
}
