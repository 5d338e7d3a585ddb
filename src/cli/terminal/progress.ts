// Prints the progress of a recording.

import { RecordCount } from '../../host/runFolder/countRecords.ts';
import type { RunPaths } from '../../host/runFolder/runFolder.ts';
import { formatBytes, formatDuration, formatQuantity } from '../../text/format.ts';

const intervalMs = 500;

export interface Progress {
  readonly started: (place: RunPaths) => void;
  readonly stop: () => void;
}

/** Updates one line on a terminal; otherwise prints a new line each time. */
export function showProgress(stream: NodeJS.WriteStream): Progress {
  let timer: NodeJS.Timeout | undefined;
  const [begin, end] = stream.isTTY ? ['\r', '\u001b[K'] : ['', '\n'];
  return {
    started({ folder }) {
      const startedAt = performance.now();
      const recorded = new RecordCount(folder);
      timer = setInterval(() => stream.write(`${begin}${progressLine(recorded, (performance.now() - startedAt) * 1e6)}${end}`), intervalMs);
    },
    stop() {
      clearInterval(timer);
      if (stream.isTTY) stream.write(`${begin}${end}`);
    },
  };
}

function progressLine(recorded: RecordCount, elapsedNs: number): string {
  const { threads, bytes } = recorded.readSize();
  return `recording ${formatDuration(elapsedNs)}: ${formatQuantity(threads, 'thread')}, ${formatBytes(bytes)}`;
}
