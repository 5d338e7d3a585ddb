// Defines what a part of time is called. The critical path and the sums of activities use the same labels.

import { entryOf } from '../../model/entryOf.ts';
import type { TranslatableText } from '../../model/texts/translatableText.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

export type PartState = 'starting' | 'loading' | 'tracing' | 'running' | 'waiting';

/** The comments say what the `detail` of a label is. */
const states = {
  start: 'starting',
  /** Imports and top-level code, in a trace that can't tell them apart. */
  load: 'loading',
  module: 'loading',
  tracer: 'tracing',
  run: 'running',
  /** The package that the function has called. */
  package: 'running',
  /** The synchronous call, such as `execSync git`. */
  blockingCall: 'running',
  /** The thread that this code has kept from other work. */
  blocked: 'waiting',
  timer: 'waiting',
  /** The code that another thread ran during a repeating timer. */
  timerOrCode: 'waiting',
  backOff: 'waiting',
  /** The command of a database, or the HTTP call. */
  command: 'waiting',
  presumedCommand: 'waiting',
  /** The call that the source awaits. */
  call: 'waiting',
  child: 'waiting',
  file: 'waiting',
  dns: 'waiting',
  crypto: 'waiting',
  threadPool: 'waiting',
  io: 'waiting',
  sleep: 'waiting',
  /** The queue or topic. */
  queue: 'waiting',
  /** The queue in which a job has waited for its next attempt. */
  retry: 'waiting',
  message: 'waiting',
  ready: 'waiting',
  stopped: 'waiting',
  exit: 'waiting',
  wait: 'waiting',
  unknown: 'waiting',
  /** The request, job or span within a flow, whose time has no further records. */
  activity: 'waiting',
  unseen: 'waiting',
} as const;

export type PartKind = keyof typeof states;

export const partStates: Readonly<Record<PartKind, PartState>> = states;

/** These kinds don't say what has ended a wait. */
export const unnamedKinds: ReadonlySet<PartKind> = new Set(['call', 'io', 'wait', 'unknown', 'unseen']);

export interface PartLabel {
  readonly kind: PartKind;
  /** The function that ran or waited, or a module. Empty for top-level code, an anonymous callback, Node.js and libraries. */
  readonly name: string;
  readonly location: SourceLocation | null;
  /** Empty for most kinds. */
  readonly detail: string;
  /** What a back-off has followed. */
  readonly reason?: TranslatableText;
  /** Labels with the same id are one part, such as all commands that one line awaits. */
  readonly id: string;
}

export interface NewLabel extends Pick<PartLabel, 'kind' | 'name' | 'location' | 'reason'> {
  readonly detail?: string;
  /** Set if samples have found the function. They meet it at any of its lines. */
  readonly isSampled?: boolean;
}

/** By file, line, and then name and detail. A path can have a million steps, and these keys need no new strings. */
const knownLabels = oncePerTrace(() => new Map<string, Map<number, Map<string, PartLabel[]>>>());

/** Returns the same object for equal labels of a trace. */
export function partLabel(trace: Trace, label: NewLabel): PartLabel {
  const { kind, name, location, detail = '', reason } = label;
  const ofFile = entryOf(knownLabels(trace), location?.file ?? '', () => new Map());
  const ofLine = entryOf(ofFile, location?.line ?? 0, () => new Map());
  const alike: PartLabel[] = entryOf(ofLine, detail || name, () => []);
  const known = alike.find((each) => each.kind === kind && each.name === name && each.detail === detail && hasReason(each, reason));
  if (known !== undefined) return known;

  const created = { kind, name, location, detail, ...(reason && { reason }), id: idOf(label) };
  alike.push(created);
  return created;
}

function hasReason(label: PartLabel, reason: TranslatableText | undefined): boolean {
  return label.reason === reason || JSON.stringify(label.reason) === JSON.stringify(reason);
}

function idOf({ kind, name, location, detail = '', isSampled }: NewLabel): string {
  const sharedKind = kind === 'presumedCommand' ? 'command' : kind;
  if (location === null) return `${sharedKind} ${name} ${detail}`;
  if (isSampled) return `${sharedKind} ${name} ${detail} ${location.file}`;
  const thread = kind === 'blocked' ? detail : '';
  return `${sharedKind} ${name} ${thread} ${location.file}:${location.line}`;
}

const codeKinds: ReadonlySet<PartKind> = new Set(['run', 'package', 'blocked']);

/** Whether a label is that of code which no function of the user is known to have started. */
export function isUnknownCode({ kind, name, location }: PartLabel): boolean {
  return codeKinds.has(kind) && name === '' && location === null;
}

/** Startup is the same in each run, and recording makes it longer. */
export function isStartup({ kind }: Pick<PartLabel, 'kind'>): boolean {
  return partStates[kind] !== 'running' && partStates[kind] !== 'waiting';
}
