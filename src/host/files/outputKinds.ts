// Keeps an option such as `--out` from replacing a file of another kind, as it would in `run --out app.js input.txt`.

import { statSync } from 'node:fs';
import { dirname } from 'node:path';
import { containerMagic } from '../../model/stored/container.ts';
import { isOwn } from '../../ownFiles/ownFiles.ts';
import { openSource } from './fileBytes.ts';

type OutputKind = 'trace' | 'schedule' | 'search' | 'export';

/**
 * The starts of the exports of all releases: HTML, NDJSON, SVG, Mermaid, OTLP, Chrome JSON, CPU profile and ShiViz. They are compared
 * without white space, which a formatter changes.
 */
const exportStarts: readonly RegExp[] = [
  /^<!doctypehtml>.*<title>TraceConcurrency<\/title>/i,
  /^\{"type":"trace","version":\d+,/,
  /^(?:<\?xml[^>]*>)?<svgxmlns="[^"]+"width="[^"]+"height="[^"]+"viewBox="[^"]+"role="img"font-family="sans-serif"font-size="[^"]+"><title>/,
  /^sequenceDiagramparticipantn0as/,
  /^\{"resourceSpans":\[.*"scope":\{"name":"trace-concurrency"/,
  /^\{"traceEvents":\[(?:\{"ph":"M","cat":"__metadata","pid":\d+,"tid":|\],"displayTimeUnit":"ns","metadata":\{"startTime":)/,
  // With sorted keys.
  /^\{"displayTimeUnit":"ns","metadata":\{"missing":\[.*\],"startTime":[^,]+\},"traceEvents":/,
  /^\{"creator":"trace-concurrency",/,
  /^\(\?<host>\\S\*\)\(\?<clock>\{\.\*\}\)\\n\(\?<event>\.\*\)/,
];

/** `name` matches names that only the product uses. An export and a saved search have none. */
const outputKinds: Readonly<Record<OutputKind, { readonly name?: RegExp; readonly starts: readonly RegExp[] }>> = {
  trace: { name: /\.ctrace$/, starts: [new RegExp(`^${containerMagic}`)] },
  schedule: { name: /\.schedule\.json$/, starts: [/^\{"version":\d+,"runId":/] },
  search: { starts: [/^\{"version":\d+,"identity":\{"command":/] },
  export: { starts: exportStarts },
};

/** Enough of a file to tell its kind. */
export const startBytes = 16_384;

/** Accepts an existing file if it is empty, or if its name or its content is of this kind. @throws Error otherwise */
export function checkSameKind(path: string, kind: OutputKind): void {
  const status = statSync(path, { throwIfNoEntry: false });
  if (status?.isFile() !== true || status.size === 0 || outputKinds[kind].name?.test(path)) return;
  if (kindOf(new TextDecoder().decode(openSource(path).read(0, startBytes))) !== kind)
    throw new Error(`expected a new file or an earlier ${kind}, found another file; choose another name, or delete it first`);
}

/** The rule for every file that the product writes outside its own folders. @throws like {@link checkSameKind} */
export function checkMayReplace(path: string, newStart: string): void {
  if (!isOwn(dirname(path))) checkSameKind(path, kindOf(newStart) ?? 'export');
}

function kindOf(start: string): OutputKind | undefined {
  const compact = start.replaceAll(/\s+/g, '');
  return (Object.keys(outputKinds) as OutputKind[]).find((kind) =>
    outputKinds[kind].starts.some((each) => each.test(kind === 'trace' ? start : compact)),
  );
}
