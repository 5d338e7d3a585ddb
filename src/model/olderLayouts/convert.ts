// Leads traces and run folders of older layouts through their converters, so that all other code knows only the current layout.
// Format 2 has only replaced records of the second layout, which `retiredRecords.ts` converts while they are read.

import type { OlderLayout, RunManifest } from '../contract/launch.ts';
import type { ByteSource } from '../stored/byteSource.ts';
import type { Checksum } from '../stored/crc32.ts';
import { type DecodedContainer, decodeContainer, readVersion } from '../stored/decodeContainer.ts';
import type { Frame } from '../stored/segment.ts';
import type { Converter, Fields, Lacks } from './converter.ts';
import { firstLayout } from './firstLayout.ts';

/** Oldest first. Each converts into the next one, and the last into the current layout. */
const converters: Readonly<Record<OlderLayout, Converter>> = { first: firstLayout };
const layouts = Object.keys(converters) as readonly OlderLayout[];

function convertersFrom(layout: OlderLayout | undefined): readonly Converter[] {
  return layout === undefined ? [] : layouts.slice(layouts.indexOf(layout)).map((name) => converters[name]);
}

/** Like {@link decodeContainer}, for a file of any layout. The payloads are not converted. */
export function decodeAnyContainer(file: ByteSource, checksum: Checksum): DecodedContainer {
  const version = readVersion(file);
  const older = Object.values(converters).find((converter) => converter.hasFile(version, file));
  return decodeContainer(file, checksum, older?.chunkFinder(file, checksum));
}

type Age = Pick<RunManifest, 'convertedFrom'>;

/** Returns the fields of a manifest in the current layout, and `age`, which the parsed manifest must keep for the functions below. */
export function convertManifest(stored: Fields): { readonly fields: Fields; readonly age: Age } {
  const layout = layouts.find((name) => converters[name].hasManifest(stored));
  const fields = convertersFrom(layout).reduce((converted, converter) => converter.convertManifest(converted), stored);
  return { fields, age: ageOf(layout) };
}

/** The records of a run in a merged trace were converted when they were merged, but they still lack what was not recorded. */
export function ageOfMergedRun(stored: Fields): Age {
  return ageOf(layouts.find((name) => name === stored.convertedFrom));
}

function ageOf(layout: OlderLayout | undefined): Age {
  return layout === undefined ? {} : { convertedFrom: layout };
}

/** The manifest of a run whose records are written in the current layout. */
export function withoutAge({ convertedFrom: _, ...manifest }: RunManifest): RunManifest {
  return manifest;
}

/** Empty for a run in the current layout. */
export function lacksOf({ convertedFrom }: RunManifest): readonly Lacks[] {
  return convertersFrom(convertedFrom).map(({ lacks }) => lacks);
}

/** Returns stored frames of the manifest's run in the current layout. A payload is converted when it is read. */
export function convertFrames({ convertedFrom }: RunManifest, frames: readonly Frame[]): readonly Frame[] {
  const chain = convertersFrom(convertedFrom);
  if (chain.length === 0) return frames;
  return frames.map((frame) => ({
    records: frame.records,
    startNs: frame.startNs,
    ...(frame.payloadBytes === undefined ? {} : { payloadBytes: frame.payloadBytes }),
    get payload() {
      return chain.reduce((payload, converter) => converter.convertRecords(payload), frame.payload);
    },
  }));
}
