// Parses the optional fields of a machine description. Invalid values are treated as absent.

import type { ControlGroupLimits, MachineDescription, ProcessorTopology } from './machine.ts';

type Optional = Omit<MachineDescription, 'hostname' | 'platform' | 'architecture' | 'cpuModel' | 'cpus' | 'memoryBytes'>;

const maxTextLength = 1000;

/** Returns the optional fields of a {@link MachineDescription}. Never throws. */
export function parseOptionalMachine(fields: Readonly<Record<string, unknown>>): Optional {
  return omitUndefined({
    availableParallelism: positive(fields.availableParallelism),
    topology: topologyOf(fields.topology),
    controlGroup: limitsOf(fields.controlGroup),
    container: text(fields.container),
    virtualMachine: text(fields.virtualMachine),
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
  return typeof value === 'number' && Number.isFinite(value) && value > 0 ? value : undefined;
}

function text(value: unknown): string | undefined {
  return typeof value === 'string' && value !== '' ? value.slice(0, maxTextLength) : undefined;
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}

/** Removes fields whose value is undefined, so that equal descriptions also have equal keys. */
function omitUndefined<T extends object>(fields: T): { [Key in keyof T]?: Exclude<T[Key], undefined> } {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as {
    [Key in keyof T]?: Exclude<T[Key], undefined>;
  };
}
