// A record writer that keeps all definitions and what is open (endpoints, activities), so that it can resume after a gap or in a new file.

import type { Site } from '../../model/facts/sites.ts';
import type { Checkpoint } from '../../model/wire/records.ts';
import { RecordWriter } from '../../model/wire/recordWriter.ts';
import { requireStack } from '../base/stackOverflow.ts';

interface OpenEndpoint {
  readonly transport: number;
  key: string;
  sent: number;
  received: number;
  /** Whether it changed since the last gap started. */
  isChanged: boolean;
}

interface OpenActivity {
  readonly kind: number;
  readonly name: string;
  readonly startNs: number;
  status: number;
}

/** A checkpoint repeats this many open activities, the oldest. */
const maxRepeatedActivities = 1000;

interface SeriesDefinition {
  readonly kind: number;
  readonly pid: number;
  readonly osThread: number;
  readonly name: string;
}

/** Number of definitions of each kind that a reader of the trace already has. */
interface KnownDefinitions {
  readonly definitions: number;
  readonly strings: number;
  readonly sites: number;
  readonly shared: number;
  readonly series: number;
}

const noDefinitions: KnownDefinitions = { definitions: 0, strings: 0, sites: 0, shared: 0, series: 0 };

type RecordCounts = Pick<Checkpoint, 'records' | 'lost'>;

/** Makes room for a record with `textBytes` bytes of text. */
type MakeRoom = (textBytes: number) => void;

export class ResumableWriter extends RecordWriter {
  /** The records that define strings, source files and shared buffers, encoded, in the order in which they were written. */
  readonly #definitions: Uint8Array[] = [];
  #strings = 0;
  #sites = 0;
  #shared = 0;
  readonly #series: SeriesDefinition[] = [];
  #known: KnownDefinitions = noDefinitions;
  /** The code of the look's reason, or `watch`; undefined if the thread has never changed its level. */
  #level: number | 'watch' | undefined;
  /** Open endpoints by id. */
  readonly #openEndpoints = new Map<number, OpenEndpoint>();
  readonly #openActivities = new Map<number, OpenActivity>();

  /** Starts a gap: readers get all records written so far, but none of those that follow until {@link writeCheckpoint}. */
  startGap(): void {
    this.#known = {
      definitions: this.#definitions.length,
      strings: this.#strings,
      sites: this.#sites,
      shared: this.#shared,
      series: this.#series.length,
    };
    this.#openEndpoints.forEach((endpoint) => {
      endpoint.isChanged = false;
    });
  }

  /** Writes a checkpoint that reports a loss. The next record that refers to a definition must follow {@link writeCheckpoint}. */
  writeLoss(time: number, counts: RecordCounts): void {
    const { definitions: _, ...known } = noDefinitions;
    this.checkpoint(time, { ...counts, ...known, ...this.state });
  }

  /**
   * Writes a checkpoint after a gap, followed by the definitions that the reader has missed.
   * @param all - repeats every definition, for a new file or after a loss
   */
  writeCheckpoint(time: number, counts: RecordCounts, all: boolean, makeRoom: MakeRoom): void {
    const { definitions, ...known } = all ? noDefinitions : this.#known;
    makeRoom(0);
    this.checkpoint(time, { ...counts, ...known, ...this.state });
    // No `for…of`, because the program may have replaced the array iterator.
    for (let index = definitions; index < this.#definitions.length; index++) {
      makeRoom(this.#definitions[index]!.length);
      this.copy(this.#definitions[index]!);
    }
    for (let index = known.series; index < this.#series.length; index++) {
      const { kind, pid, osThread, name } = this.#series[index]!;
      makeRoom(name.length * 3);
      super.series(time, kind, pid, osThread, name);
    }
    this.#openEndpoints.forEach(({ transport, key, sent, received, isChanged }, id) => {
      if (!all && !isChanged) return;
      makeRoom(key.length * 3);
      this.endpointSnapshot(id, transport, key, sent, received);
    });
    this.#repeatActivities(time, makeRoom);
    makeRoom(0);
    if (this.#level === 'watch') super.samplingStart(time);
    else if (this.#level !== undefined) super.lookStart(time, this.#level);
  }

  #repeatActivities(time: number, makeRoom: MakeRoom): void {
    let rest = maxRepeatedActivities;
    this.#openActivities.forEach(({ kind, name, startNs, status }, id) => {
      if (rest-- <= 0) return;
      makeRoom(name.length * 3);
      super.lateActivityStart(time, id, kind, name, time - startNs);
      makeRoom(0);
      if (status !== 0) super.activityStatus(id, status);
    });
  }

  isOpen(activity: number): boolean {
    return this.#openActivities.has(activity);
  }

  override activityStart(time: number, id: number, kind: number, name: string): void {
    super.activityStart(time, id, kind, name);
    this.#openActivities.set(id, { kind, name, startNs: time, status: 0 });
  }

  override lateActivityStart(time: number, id: number, kind: number, name: string, startedAgo: number): void {
    super.lateActivityStart(time, id, kind, name, startedAgo);
    this.#openActivities.set(id, { kind, name, startNs: time - startedAgo, status: 0 });
  }

  override activityStatus(id: number, status: number): void {
    super.activityStatus(id, status);
    const activity = this.#openActivities.get(id);
    if (activity !== undefined) activity.status = status;
  }

  override activityEnd(
    time: number,
    id: number,
    kind: number,
    name: string,
    site: number,
    outcome: number,
    detail: string,
    status: number,
  ): void {
    this.#openActivities.delete(id);
    super.activityEnd(time, id, kind, name, site, outcome, detail, status);
  }

  override samplingStart(time: number): void {
    super.samplingStart(time);
    this.#level = 'watch';
  }

  override lookStart(time: number, reason: number): void {
    super.lookStart(time, reason);
    this.#level = reason;
  }

  override string(text: string): void {
    requireStack();
    const start = this.output.length;
    super.string(text);
    this.#definitions.push(this.output.bytes.slice(start, this.output.length));
    this.#strings++;
  }

  override sourceFile(path: string, sites: readonly Site[]): void {
    requireStack();
    const start = this.output.length;
    super.sourceFile(path, sites);
    this.#definitions.push(this.output.bytes.slice(start, this.output.length));
    this.#sites += sites.length;
  }

  override shared(bytes: number, key: string): void {
    requireStack();
    const start = this.output.length;
    super.shared(bytes, key);
    this.#definitions.push(this.output.bytes.slice(start, this.output.length));
    this.#shared++;
  }

  override series(time: number, kind: number, pid: number, osThread: number, name: string): void {
    requireStack();
    super.series(time, kind, pid, osThread, name);
    this.#series.push({ kind, pid, osThread, name });
  }

  override endpoint(transport: number, key: string): void {
    super.endpoint(transport, key);
    this.#openEndpoints.set(this.endpoints, { transport, key, sent: 0, received: 0, isChanged: true });
  }

  override endpointKey(endpoint: number, key: string): void {
    super.endpointKey(endpoint, key);
    const openEndpoint = this.#openEndpoints.get(endpoint);
    if (openEndpoint === undefined) return;
    openEndpoint.key = key;
    openEndpoint.isChanged = true;
  }

  override endpointClosed(time: number, endpoint: number): void {
    super.endpointClosed(time, endpoint);
    this.#openEndpoints.delete(endpoint);
  }

  override send(time: number, endpoint: number, bytes: number, moved: readonly number[]): void {
    super.send(time, endpoint, bytes, moved);
    const openEndpoint = this.#openEndpoints.get(endpoint);
    if (openEndpoint === undefined) return;
    openEndpoint.sent++;
    openEndpoint.isChanged = true;
  }

  override receive(time: number, endpoint: number, bytes: number, moved: readonly number[]): void {
    super.receive(time, endpoint, bytes, moved);
    const openEndpoint = this.#openEndpoints.get(endpoint);
    if (openEndpoint === undefined) return;
    openEndpoint.received++;
    openEndpoint.isChanged = true;
  }
}
