// Leads traces and run folders of older layouts through their converters, so that all other code knows only the current layout.
// Format 2 has only replaced records of the second layout, which `retiredRecords.ts` converts while they are read.

import type { OlderLayout, RunManifest } from '../contract/launch.ts';
import type { ByteSource } from '../stored/byteSource.ts';
import type { Checksum } from '../stored/crc32.ts';
import { type DecodedContainer, decodeContainer, readVersion } from '../stored/decodeContainer.ts';
import type { Frame } from '../stored/segment.ts';
import type { Converter, Fields } from './converter.ts';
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

/** Returns the fields of a manifest in the current layout, and the layout that they had, unless that is the current one. */
export function convertManifest(stored: Fields): { readonly fields: Fields; readonly layout: OlderLayout | undefined } {
  const layout = layouts.find((name) => converters[name].hasManifest(stored));
  return { fields: convertersFrom(layout).reduce((fields, converter) => converter.convertManifest(fields), stored), layout };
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
