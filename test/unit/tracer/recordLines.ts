// Records of a segment as lines of text: `name arguments`, without times.

import { checkSegmentHeader, segmentHeaderBytes } from '../../../src/model/stored/segment.ts';
import { recordLayouts } from '../../../src/model/wire/opcodes.ts';
import { RecordReader } from '../../../src/model/wire/readRecords.ts';
import type { Checkpoint, Records } from '../../../src/model/wire/records.ts';
import { readFrames } from '../../support/readFrames.ts';

export interface Line {
  readonly name: keyof Records;
  readonly timeNs: number | undefined;
  readonly fields: readonly unknown[];
}

/** Reads every record of a segment file. Omits the checkpoint before the last record, unless records were lost. */
export function readLines(segment: Uint8Array): Line[] {
  checkSegmentHeader(segment);
  const lines: Line[] = [];
  const into = new Proxy({} as Records, {
    get:
      (_target, name: keyof Records) =>
      (...fields: unknown[]) => {
        const isTimed = recordLayouts[name].fields[0] === 'time';
        lines.push({
          name,
          timeNs: isTimed ? Number(fields[0]) : undefined,
          fields: isTimed ? fields.slice(1) : fields,
        });
      },
  });
  const { frames, incompleteBytes, isEnd } = readFrames(segment.subarray(segmentHeaderBytes));
  if (incompleteBytes > 0 && !isEnd) throw new Error(`${incompleteBytes} bytes at the end are not a complete frame`);
  const reader = new RecordReader();
  for (const frame of frames) {
    const before = lines.length;
    reader.read(frame.payload, into);
    if (lines.length - before !== frame.records) throw new Error(`a frame of ${frame.records} records has ${lines.length - before}`);
  }
  const isLast = lines.at(-1)?.name === 'end' && lines.at(-2)?.name === 'checkpoint';
  if (isLast && (lines.at(-2)!.fields[0] as Checkpoint).lost === 0) lines.splice(-2, 1);
  return lines;
}

export function toText(line: Line): string {
  return [line.name, ...line.fields.map((field) => (typeof field === 'string' ? field : JSON.stringify(field)))].join(' ');
}
