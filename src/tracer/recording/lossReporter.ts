// Counts the records that a thread can't write, and reports them in the space that its segment file reserves for that.
//
//   file   … │ last frame │ report │ report │ end          report = checkpoint, buffering, gapStart
//
// The next report follows when the count has grown by half, so that the space is sufficient. If the thread is killed in between,
// readers know the maximum number of unreported records from the `buffering` record.

import { codeOf, gapReasons } from '../../model/vocabulary.ts';
import { frameBytes } from './frameWriter.ts';
import type { ResumableWriter } from './resumableWriter.ts';
import type { SegmentFile } from './segmentFile.ts';

/** Maximum size of a report. */
const reportBytes = 128;
/** Leaves reserved space for the last record. */
const maxReports = 30;

/** No method throws. */
export class LossReporter {
  readonly #writer: ResumableWriter;
  /** Number of lost records, up to the last report. */
  lost = 0;
  /** Number of the thread's records before the first one that is lost and not yet reported; null if records are written. */
  #lostFrom: number | null = null;
  #reports = 0;

  constructor(writer: ResumableWriter) {
    this.#writer = writer;
  }

  /** Reports that the records of the current frame and all later ones are lost. */
  start(file: SegmentFile, time: number): void {
    const { output } = this.#writer;
    this.#reports = 0;
    this.#report(file, time, output.total - output.count);
  }

  /** Reports the count if it has grown enough. Called once per discarded frame. */
  continue(file: SegmentFile, time: number): void {
    const { total } = this.#writer.output;
    if (total - this.#lostFrom! < this.#interval || this.#reports >= maxReports) return;
    this.stop();
    this.#report(file, time, total);
  }

  /** Called when the following records are written again. */
  stop(): void {
    if (this.#lostFrom !== null) this.lost += this.#writer.output.total - this.#lostFrom;
    this.#lostFrom = null;
  }

  /** Writes the last record of the thread, after a checkpoint: the last frame can be read without the others. */
  end(file: SegmentFile, time: number, exitCode: number): void {
    const { total } = this.#writer.output;
    this.stop();
    this.#append(file, () => {
      this.#writer.writeLoss(time, { records: total, lost: this.lost });
      this.#writer.end(time, exitCode, this.lost);
    });
  }

  /** Number of lost records until the next report. */
  get #interval(): number {
    return Math.max(frameBytes, Math.round(this.lost / 2));
  }

  /** `records`: number of the thread's records before the next lost one. */
  #report(file: SegmentFile, time: number, records: number): void {
    const written = this.#append(file, () => {
      this.#writer.writeLoss(time, { records, lost: this.lost });
      this.#writer.buffering(this.#interval + frameBytes);
      this.#writer.gapStart(time, codeOf(gapReasons, file.isDiskFull ? 'diskFull' : 'lost'));
    });
    this.#lostFrom = records + written;
    this.#reports++;
  }

  /** Appends the records of `write` as a small frame, which may use the reserved space. @returns the number of written records */
  #append(file: SegmentFile, write: () => void): number {
    const { output } = this.#writer;
    output.writeInto(new Uint8Array(reportBytes), 'none');
    output.beginFrame(0, reportBytes);
    write();
    // Records of a failed report are not counted as lost ones.
    if (!file.append(output.bytes.subarray(0, output.closeFrame()), false)) {
      output.total -= output.count;
      output.count = 0;
    }
    return output.count;
  }
}
