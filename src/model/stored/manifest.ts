// Parses the manifest of a run. Traces are untrusted input, so every field is validated.

import { isFilledText, isPositive, isRecord } from '../checks.ts';
import type { ExpiredThreads, ProcessIdentity, RunExcerpt, RunManifest, UntracedNode } from '../contract/launch.ts';
import { isLevelOption, levelOptions } from '../contract/levels.ts';
import type { EndlessStall } from '../contract/stackSamples.ts';
import { type Trigger, triggerKinds } from '../contract/triggers.ts';
import { TraceFormatError } from '../errors.ts';
import { convertManifest } from '../olderLayouts/convert.ts';
import type { Fields } from '../olderLayouts/converter.ts';
import { parseCleanJson } from '../texts/cleanText.ts';
import { formatVersion } from './container.ts';
import { parseOrigin } from './imported.ts';
import type { ControlGroupLimits, MachineDescription, ProcessorTopology } from './machine.ts';
import { asFields, asList, asNumber, asText, asTexts, asTime, fail } from './manifestFields.ts';
import { parseMerged } from './parseMerged.ts';

type Optional = Omit<MachineDescription, 'hostname' | 'platform' | 'architecture' | 'cpuModel' | 'cpus' | 'memoryBytes'>;

const maxTextLength = 1000;

/** @throws TraceFormatError TRACE_DAMAGED if a field is missing or invalid, TRACE_VERSION_NEWER if the format is not supported yet */
export function parseManifest(json: string): RunManifest {
  const stored = asFields(parse(json), 'manifest');
  const manifest = asManifest(stored);
  return stored.merged === undefined ? manifest : { ...manifest, merged: parseMerged(asFields(stored.merged, 'merged'), asManifest) };
}

function asManifest(stored: Fields): RunManifest {
  const { fields, age } = convertManifest(stored);
  const version = asNumber(fields, 'version');
  if (version > formatVersion) {
    throw new TraceFormatError('TRACE_VERSION_NEWER', `format ${version}; this build reads up to ${formatVersion}`);
  }
  const { level } = fields;
  if (!isLevelOption(level)) fail('level', `one of ${levelOptions.join(', ')}`, level);
  return {
    version,
    runId: asText(fields, 'runId'),
    startedAt: asText(fields, 'startedAt'),
    origin: asText(fields, 'origin'),
    command: asTexts(fields, 'command'),
    cwd: asText(fields, 'cwd'),
    level,
    machine: asMachine(asFields(fields.machine, 'machine')),
    ...(fields.adopted === undefined ? {} : { adopted: asProcess(asFields(fields.adopted, 'adopted')) }),
    ...(fields.ended === undefined ? {} : { ended: asEnd(asFields(fields.ended, 'ended')) }),
    ...(fields.expired === undefined ? {} : { expired: asExpired(asFields(fields.expired, 'expired')) }),
    ...(fields.untraced === undefined ? {} : { untraced: asList(fields, 'untraced').map(asUntraced) }),
    ...(fields.endlessStalls === undefined ? {} : { endlessStalls: asList(fields, 'endlessStalls').map(asEndlessStall) }),
    ...(fields.excerpt === undefined ? {} : { excerpt: asExcerpt(asFields(fields.excerpt, 'excerpt')) }),
    ...(fields.trigger === undefined ? {} : { trigger: asTrigger(asFields(fields.trigger, 'trigger')) }),
    ...(fields.savedNs === undefined ? {} : { savedNs: asTime(fields, 'savedNs') }),
    ...(fields.imported === undefined ? {} : { imported: parseOrigin(asFields(fields.imported, 'imported')) }),
    ...(fields.pullProblems === undefined ? {} : { pullProblems: asTexts(fields, 'pullProblems') }),
    ...(fields.masking === undefined ? {} : { masking: asNumber(fields, 'masking') }),
    ...age,
  };
}

/** @throws TraceFormatError TRACE_DAMAGED if a field is missing or invalid */
export function parseTrigger(json: string): Trigger {
  return asTrigger(asFields(parse(json), 'trigger'));
}

function parse(json: string): unknown {
  try {
    return parseCleanJson(json);
  } catch (cause) {
    throw new TraceFormatError('TRACE_DAMAGED', 'manifest: expected JSON', { cause });
  }
}

function asMachine(fields: Fields): MachineDescription {
  return {
    hostname: asText(fields, 'hostname'),
    platform: asText(fields, 'platform'),
    architecture: asText(fields, 'architecture'),
    cpuModel: asText(fields, 'cpuModel'),
    cpus: asNumber(fields, 'cpus'),
    memoryBytes: asNumber(fields, 'memoryBytes'),
    ...parseOptionalMachine(fields),
  };
}

function asProcess(fields: Fields): ProcessIdentity {
  return { pid: asNumber(fields, 'pid'), startTime: asText(fields, 'startTime') };
}

function asEnd(fields: Fields): NonNullable<RunManifest['ended']> {
  return {
    atNs: asTime(fields, 'atNs'),
    ...(fields.stoppedNs === undefined ? {} : { stoppedNs: asTime(fields, 'stoppedNs') }),
    code: fields.code === null ? null : asNumber(fields, 'code'),
    signal: fields.signal === null ? null : asText(fields, 'signal'),
  };
}

function asExcerpt(fields: Fields): RunExcerpt {
  return {
    fromNs: asTime(fields, 'fromNs'),
    toNs: asTime(fields, 'toNs'),
    runNs: asTime(fields, 'runNs'),
    ...(fields.exitCode === undefined ? {} : { exitCode: asNumber(fields, 'exitCode') }),
  };
}

function asTrigger(fields: Fields): Trigger {
  const kind = triggerKinds.find((known) => known === fields.kind) ?? fail('kind', `one of ${triggerKinds.join(', ')}`, fields.kind);
  const trigger = { kind, atNs: asTime(fields, 'atNs'), durationNs: asTime(fields, 'durationNs'), detail: asText(fields, 'detail') };
  return fields.isOpen === true ? { ...trigger, isOpen: true } : trigger;
}

function asExpired(fields: Fields): ExpiredThreads {
  return { threads: asNumber(fields, 'threads'), records: asNumber(fields, 'records'), lastStartNs: asNumber(fields, 'lastStartNs') };
}

function asUntraced(value: unknown): UntracedNode {
  const fields = asFields(value, 'untraced');
  return { pid: asNumber(fields, 'pid'), parentPid: asNumber(fields, 'parentPid'), name: asText(fields, 'name') };
}

function asEndlessStall(value: unknown): EndlessStall {
  const fields = asFields(value, 'endlessStalls');
  const place = { name: asText(fields, 'name'), file: asText(fields, 'file'), line: asNumber(fields, 'line') };
  return { pid: asNumber(fields, 'pid'), startNs: asTime(fields, 'startNs'), ...place };
}

/**
 * Parses the optional fields of a machine description. Invalid values are treated as absent. Returns the optional fields of a {@link
 * MachineDescription}. Never throws.
 */
function parseOptionalMachine(fields: Readonly<Record<string, unknown>>): Optional {
  return omitUndefined({
    availableParallelism: positive(fields.availableParallelism),
    topology: topologyOf(fields.topology),
    controlGroup: limitsOf(fields.controlGroup),
    container: text(fields.container),
    virtualMachine: text(fields.virtualMachine),
    instance: text(fields.instance),
    unsampled: text(fields.unsampled),
  });
}

function topologyOf(value: unknown): ProcessorTopology | undefined {
  if (!isRecord(value)) return undefined;
  const [sockets, coresPerSocket, threadsPerCore] = [value.sockets, value.coresPerSocket, value.threadsPerCore].map(positive);
  if (sockets === undefined || coresPerSocket === undefined || threadsPerCore === undefined) return undefined;
  return { sockets, coresPerSocket, threadsPerCore };
}

function limitsOf(value: unknown): ControlGroupLimits | undefined {
  if (!isRecord(value) || (value.version !== 1 && value.version !== 2)) return undefined;
  return { version: value.version, cpus: positive(value.cpus) ?? null, memoryBytes: positive(value.memoryBytes) ?? null };
}

function positive(value: unknown): number | undefined {
  return isPositive(value) ? value : undefined;
}

function text(value: unknown): string | undefined {
  return isFilledText(value) ? value.slice(0, maxTextLength) : undefined;
}

/** Removes fields whose value is undefined, so that equal descriptions also have equal keys. */
function omitUndefined<T extends object>(fields: T): { [Key in keyof T]?: Exclude<T[Key], undefined> } {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as {
    [Key in keyof T]?: Exclude<T[Key], undefined>;
  };
}
