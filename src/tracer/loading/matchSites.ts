// Finds the source positions of the sites in a loader's output that has no source map, by their order among those of the original file.

import type { Site } from '../../model/facts/sites.ts';
import type { SourceMapLookup } from './sourceMap.ts';

export interface SiteMatch extends SourceMapLookup {
  /** Whether the loader has moved any site to another line. */
  readonly hasMovedLines: boolean;
}

/** A site without a partner keeps its distance from the last one that has one. O(sites × log sites). */
export function matchSites(compiled: readonly Site[], original: readonly Site[], file: string): SiteMatch {
  const partners = new Map<Site, Site>();
  // A compiler can rename a callee, or add a call.
  for (const keyOf of [({ kind }: Site) => String(kind), ({ kind, name }: Site) => `${kind} ${name}`]) {
    const originals = Map.groupBy(original.toSorted(byPosition), keyOf);
    for (const [key, sites] of Map.groupBy(compiled.toSorted(byPosition), keyOf)) {
      const others = originals.get(key);
      if (others?.length === sites.length) sites.forEach((site, index) => void partners.set(site, others[index]!));
    }
  }
  const positions = new Map<string, Pick<Site, 'line' | 'column'>>();
  let shift = 0;
  for (const site of compiled.toSorted(byPosition)) {
    const partner = partners.get(site);
    if (partner !== undefined) shift = partner.line - site.line;
    const key = `${site.line}:${site.column}`;
    if (partner !== undefined || !positions.has(key)) positions.set(key, partner ?? { line: site.line + shift, column: 1 });
  }
  return {
    hasMovedLines: partners.size === 0 || [...partners].some(([site, partner]) => site.line !== partner.line),
    find(line, column) {
      const position = positions.get(`${line}:${column}`);
      return position && { file, line: position.line, column: position.column };
    },
  };
}

function byPosition(a: Site, b: Site): number {
  return a.line - b.line || a.column - b.column;
}
