// Makes one run of the bundles that it has uploaded at different times.

import { attempt } from '../model/attempt.ts';
import type { RecordedRun, RecordedThread } from '../model/stored/recordedRun.ts';
import { sectionsOf } from '../model/trace/excerpt.ts';
import { ByteReader } from '../model/wire/byteReader.ts';

/** `bundles`: oldest first. Of a section that is in several, the last has the most records. Readers count the missing ones as dropped. */
export function joinBundles(bundles: readonly RecordedRun[]): RecordedRun {
  const { excerpt, ...manifest } = bundles.at(-1)!.manifest;
  const trigger = bundles.find((bundle) => bundle.manifest.trigger !== undefined)?.manifest.trigger;
  const byThread = Map.groupBy(
    bundles.flatMap(({ threads }) => threads),
    (thread) => identityOf(thread) ?? thread,
  );
  const fromNs = Math.min(...bundles.map((bundle) => bundle.manifest.excerpt?.fromNs ?? 0));
  return {
    manifest: { ...manifest, ...(trigger && { trigger }), ...(excerpt && fromNs > 0 && { excerpt: { ...excerpt, fromNs } }) },
    threads: Array.from(byThread.values(), joinThread),
    get damage() {
      return bundles.find(({ damage }) => damage !== null)?.damage ?? null;
    },
  };
}

function joinThread(versions: readonly RecordedThread[]): RecordedThread {
  const latest = new Map(versions.flatMap(sectionsOf).map((section) => [section.fromNs, section]));
  return { ...versions.at(-1)!, frames: [...latest.values()].sort((a, b) => a.fromNs - b.fromNs).flatMap(({ frames }) => frames) };
}

/** Each section starts with the header of its thread, or of the sampler. */
function identityOf({ frames }: RecordedThread): string | undefined {
  return attempt(() => {
    const { pid, threadId, startNs } = JSON.parse(new ByteReader(frames[0]!.payload, 1).text()) as Record<string, unknown>;
    return pid === undefined ? 'sampler' : `${pid} ${threadId} ${startNs}`;
  });
}
