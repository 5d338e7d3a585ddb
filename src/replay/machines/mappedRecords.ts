// Passes on the records of a thread with their times on the clock of a merged trace.

import type { StoredValue } from '../../model/facts/fields.ts';
import { observationKinds, observationTypes } from '../../model/facts/observations.ts';
import { transportTraits } from '../../model/kinds/transports.ts';
import { transports } from '../../model/vocabulary.ts';
import { recordLayouts } from '../../model/wire/opcodes.ts';
import type { Records } from '../../model/wire/records.ts';

type Mapping = (recordedNs: number) => number;
type Method = (first: number, ...rest: readonly unknown[]) => void;

/** By kind of observation: the positions of its times. */
const observedTimes = observationKinds.map((kind) =>
  observationTypes[kind].fields.types.flatMap((type, at) => (type === 'time' ? at : [])),
);

/** Equal recorded times stay equal, also those that are stored as a distance. */
export function mapRecords(into: Records, map: Mapping): Records {
  const names = Object.keys(recordLayouts).filter((name): name is keyof Records => name in into);
  const records = Object.fromEntries(
    names.map((name): readonly [string, Method] => {
      const method = (into[name] as Method).bind(into);
      const hasTime = name === 'checkpoint' || recordLayouts[name].fields[0] === 'time';
      return [name, hasTime ? (time, a, b, c, d, e, f, g) => method(map(time), a, b, c, d, e, f, g) : method];
    }),
  ) as unknown as Records;
  const mapValues = (kind: number, values: readonly StoredValue[]): readonly StoredValue[] =>
    observedTimes[kind]?.length
      ? values.map((value, at) => (observedTimes[kind].includes(at) && value ? map(Number(value)) : value))
      : values;
  return {
    ...records,
    span(time, kind, startedAgo, duration, text) {
      const [startNs, nowNs] = [map(time - startedAgo), map(time)];
      into.span(nowNs, kind, nowNs - startNs, map(time - startedAgo + duration) - startNs, text);
    },
    lateActivityStart: (time, id, kind, name, startedAgo) =>
      into.lateActivityStart(map(time), id, kind, name, map(time) - map(time - startedAgo)),
    observation: (time, kind, site, values) => into.observation(map(time), kind, site, mapValues(kind, values)),
    endpoint: (transport, key) => into.endpoint(transport, mapKey(transport, key, map)),
    endpointSnapshot: (id, transport, key, sent, received) =>
      into.endpointSnapshot(id, transport, mapKey(transport, key, map), sent, received),
  };
}

/** For the format of the keys, see docs/format.md. */
function mapKey(transport: number, key: string, map: Mapping): string {
  const matching = transportTraits[transports[transport]]?.matching;
  if (matching === 'broadcasts') return key.replace(/^[\d.]+/, (time) => String(map(Number(time))));
  if (matching !== 'unixSockets') return key;
  return key.replace(/^client ([\d.]+)-([\d.]+)/, (_, from, to) => `client ${map(Number(from))}-${map(Number(to))}`);
}
