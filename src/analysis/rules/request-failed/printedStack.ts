// Finds the line of the user in a stack trace that a request has printed, as a framework does for an error that no probe has seen.

import type { SpanIndex } from '../../../model/trace/indexes.ts';
import type { SourceLocation } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { isInPackage } from '../../../model/userCode.ts';
import { outputOfActivity } from '../../flows/flowTree.ts';

/** A frame of V8 with a path or a URL. A logger of JSON has all frames in one line. */
const frame = /\bat (?:[^()]{0,200}\(|async )?(?:file:\/\/)?((?:\w:)?[^():]{1,500}):(\d+):(\d+)/g;

/** The first frame in a file of the project; null if there is none. */
export function printedLineOf(trace: Trace, request: SpanIndex): SourceLocation | null {
  const { cwd, includedPaths } = trace.header;
  const frames = outputOfActivity(trace, request).flatMap((line) => [...line.matchAll(frame)]);
  const own = frames.find(([, file]) => file.startsWith(cwd) && !isInPackage(file, includedPaths));
  return own === undefined ? null : { file: own[1], line: Number(own[2]), column: Number(own[3]) };
}
