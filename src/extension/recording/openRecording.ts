// Connects a debug session to the worker that reads its trace.

import type { RecordingStart } from '../../protocol/recordingStart.ts';
import type { Recording, SteppingSource } from '../../protocol/steppingSource.ts';
import { connectSource } from '../editor/connectSource.ts';
import type { OpenedTrace } from '../editor/openedTrace.ts';

export interface OpenRecording {
  readonly source: SteppingSource;
  readonly recording: Recording;
  close(): void;
}

/**
 * Takes over the caller's reference to `trace`. Of a program that still runs, it has what was recorded so far.
 * Resolves to null if the trace has no values, and rejects if it can't be read.
 */
export async function openRecording(trace: OpenedTrace, start: RecordingStart): Promise<OpenRecording | null> {
  const { source, load, close } = connectSource(trace);
  let recording: Recording | null = null;
  try {
    await load(start.atNs ?? start.bookmark?.startNs);
    recording = await source.startStepping(start);
    return recording && { source, recording, close };
  } finally {
    if (recording === null) close();
  }
}
