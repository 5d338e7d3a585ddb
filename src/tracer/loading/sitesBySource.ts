// Groups the sites of a compiled file by original source file, according to its source map.

import type { Site, SiteKind } from '../../model/facts/sites.ts';
import { siteKinds } from '../../model/facts/sites.ts';
import type { Edit, Instrumentation } from '../../model/source/edits.ts';
import { declaredNameAt } from './declaredNames.ts';
import type { SourceMapLookup } from './sourceMap.ts';

interface SourceSites {
  readonly path: string;
  readonly sites: readonly Site[];
}

export interface SitesBySource {
  /** Ordered by the numbers of their sites. */
  readonly sources: readonly SourceSites[];
  /** The edits, with the new numbers of the sites. */
  readonly edits: readonly Edit[];
}

/** The transformer's name for `(async () => {})()`. */
const calledAtOnce = '(async …)()';

const namedAfterFunction: ReadonlySet<SiteKind | undefined> = new Set(['async function', 'async generator', 'await', 'for await', 'yield']);

/** `Mutex.acquire` for the minified `e.acquire`. */
function originalName({ name, namedAt }: Site, map: SourceMapLookup): string {
  const original = namedAt && map.nameAt?.(namedAt.line, namedAt.column);
  return original ? [original, ...name.split('.').slice(1)].join('.') : name;
}

type Position = NonNullable<ReturnType<SourceMapLookup['find']>>;

/** The function is to be called in the order of the sites. Those within a function have its name, and follow it. */
function createNames(map: SourceMapLookup): (site: Site, original: Position) => string {
  const declared = new Map<string, string | undefined>();
  return (site, { file, line, column }) => {
    const name = originalName(site, map);
    const key = `${file} ${name}`;
    const kind = siteKinds[site.kind];
    if (kind === 'async function' || kind === 'async generator')
      declared.set(key, declaredNameAt(map.lineOf?.(file, line) ?? '', column, name === calledAtOnce));
    return (namedAfterFunction.has(kind) && declared.get(key)) || name;
  };
}

/** Sites that the source map doesn't cover stay in the compiled file. O(sites + edits). */
export function groupSitesBySource(path: string, { sites, edits }: Instrumentation, map: SourceMapLookup | undefined): SitesBySource {
  if (map === undefined) return { sources: [{ path, sites }], edits };
  const bySource = new Map<string, { readonly index: number; readonly site: Site }[]>();
  const nameOf = createNames(map);
  sites.forEach((site, index) => {
    const original = map.find(site.line, site.column);
    const group = bySource.get(original?.file ?? path) ?? [];
    group.push({
      index,
      site: original === undefined ? site : { ...site, name: nameOf(site, original), line: original.line, column: original.column },
    });
    bySource.set(original?.file ?? path, group);
  });
  const renumbered: number[] = [];
  let next = 0;
  for (const group of bySource.values()) for (const { index } of group) renumbered[index] = next++;
  return {
    sources: [...bySource].map(([source, group]) => ({ path: source, sites: group.map(({ site }) => site) })),
    edits: edits.map((edit) => (edit.sites === undefined ? edit : { ...edit, sites: edit.sites.map((site) => renumbered[site]!) })),
  };
}
