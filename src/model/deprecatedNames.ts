// The names of earlier releases that still work, each with the name that replaces it. docs/reference/compatibility.md lists them.

import { isLevelOption, type LevelOption } from './contract/levels.ts';
import type { TraceHeader } from './trace/trace.ts';
import type { SpanKind } from './vocabulary.ts';

/** The current name by deprecated name. */
type Names<Current extends string = string> = Readonly<Record<string, Current>>;

interface DeprecatedNames {
  readonly subcommands: Names;
  readonly options: Names;
  /** Of `--level` and of the setting `level`. */
  readonly levels: Names<LevelOption>;
  /** Of `info --json` and `run --json`, by the path of their object. `[]` stands for each item of a list. */
  readonly summaryFields: Readonly<Record<string, Names>>;
  /** Of the line `trace` in NDJSON. */
  readonly traceLineFields: Names;
  /** In NDJSON. */
  readonly spanKinds: Names<SpanKind>;
}

/** Never remove a name: programs use it. */
export const deprecatedNames: DeprecatedNames = {
  subcommands: { stop: 'pause', start: 'resume' },
  options: { recording: 'write-mode', values: 'message-fields', state: 'node-state', value: 'match' },
  levels: { light: 'watch' },
  summaryFields: {
    '': { run: 'runId', recordings: 'writeModes', leftOut: 'dropped' },
    'recordings[]': { recording: 'writeMode' },
    'threads[]': { aliveNs: 'lifetimeNs' },
    'functions[]': { place: 'source' },
    'transports[]': { oneEnded: 'unmatched' },
    'neverSettled[]': { place: 'source' },
    'neverSettled[].awaiting[]': { place: 'source' },
    machine: { processors: 'cpus', remarks: 'warnings' },
    'machine.processes[]': { mostMemoryBytes: 'maxMemoryBytes' },
    'machine.remarks[]': { mostQueued: 'maxQueued', mostBusy: 'maxBusy' },
  },
  traceLineFields: { leftOut: 'dropped' },
  spanKinds: { leftOut: 'gap' },
};

/** Returns `name` itself unless it is deprecated. */
export function currentName(names: Names, name: string): string {
  return Object.hasOwn(names, name) ? names[name]! : name;
}

export function deprecatedNameOf(names: Names, current: string): string | undefined {
  return Object.keys(names).find((name) => names[name] === current);
}

/** Parses the value of `--level` or of the setting `level`. Undefined if it is invalid. */
export function parseLevel(value: unknown): LevelOption | undefined {
  const name = typeof value === 'string' ? currentName(deprecatedNames.levels, value) : value;
  return isLevelOption(name) ? name : undefined;
}

/**
 * The `level` in JSON. It has its deprecated name if the run was started with that name.
 * @param requested - the value of `--level`, which the trace does not contain
 */
export function levelInJson({ level, convertedFrom }: Pick<TraceHeader, 'level' | 'convertedFrom'>, requested?: string): string {
  if (requested !== undefined && requested !== parseLevel(requested)) return requested;
  return convertedFrom === 'first' ? (deprecatedNameOf(deprecatedNames.levels, level) ?? level) : level;
}

/** Returns a copy that also has each of its fields under its deprecated name. */
export function withDeprecatedFields(fields: object, names: Names): object {
  const present = Object.entries(names).filter(([, current]) => current in fields);
  return { ...fields, ...Object.fromEntries(present.map(([name, current]) => [name, Reflect.get(fields, current)])) };
}
