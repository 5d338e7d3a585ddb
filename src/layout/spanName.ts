// The names of spans as users see them.

import { type lookReasons, sampledName, type throttledName, tickNs } from '../model/contract/levels.ts';
import { spanTraits } from '../model/kinds/spanKinds.ts';
import type { SpanIndex } from '../model/trace/indexes.ts';
import type { Trace } from '../model/trace/trace.ts';
import { spanKinds } from '../model/vocabulary.ts';
import { formatDuration } from '../text/format.ts';
import { t, translatable } from '../text/translate.ts';

const levelNames: Readonly<Record<(typeof lookReasons)[number] | typeof throttledName, string>> = {
  throttled: translatable('level watch, throttled'),
  'on demand': translatable('full detail on demand'),
  stall: translatable('full detail after a stall'),
  error: translatable('full detail after an error'),
  'slow request': translatable('full detail after a slow request'),
};

/** Empty if the span has none. */
export function spanName({ spans, strings }: Trace, span: SpanIndex): string {
  const [kind, name] = [spanKinds[spans.kind[span]], strings[spans.name[span]]];
  if (!isLevel(spans.kind[span])) return name;
  if (name === sampledName) return t('level watch, sampled to {0}', formatDuration(tickNs));
  return t(Object.hasOwn(levelNames, name) ? levelNames[name as keyof typeof levelNames] : spanTraits[kind].label);
}

/** Whether spans of this kind say in how much detail their thread was recorded. `kind`: code in {@link spanKinds}. */
export function isLevel(kind: number): boolean {
  return spanKinds[kind] === 'watch' || spanKinds[kind] === 'look';
}
