// Gives `Intl.DateTimeFormat` and `Temporal.Now` the virtual date. Neither of them reads it from `Date`.

import { intercept, type Method } from '../../tracer/base/patch.ts';

interface Temporal {
  readonly Now: { timeZoneId(): string };
  readonly Instant: { fromEpochMilliseconds(ms: number): { toZonedDateTimeISO(zone: unknown): Record<string, () => unknown> } };
}

export function replaceCalendars(globals: object, now: () => number): void {
  const { Intl: intl, Temporal: temporal } = globals as { readonly Intl?: typeof Intl; readonly Temporal?: Temporal };
  if (intl !== undefined) replaceFormats(intl.DateTimeFormat.prototype, now);
  if (temporal === undefined) return;
  const { Now, Instant } = temporal;
  const inZone = (zone: unknown = Now.timeZoneId()) => Instant.fromEpochMilliseconds(now()).toZonedDateTimeISO(zone);
  intercept(Now, 'instant', () => Instant.fromEpochMilliseconds(now()));
  intercept(Now, 'zonedDateTimeISO', (_read, _self, [zone]) => inZone(zone));
  for (const part of ['DateTime', 'Date', 'Time'])
    intercept(Now, `plain${part}ISO`, (_read, _self, [zone]) => inZone(zone)[`toPlain${part}`]!());
}

function replaceFormats(prototype: object, now: () => number): void {
  const apply = (format: Method, self: object, [date = now()]: unknown[]): unknown => format.call(self, date);
  intercept(prototype, 'formatToParts', apply);
  // `format` is a getter, which returns the same bound function each time.
  const formats = new WeakMap<object, Method>();
  const property = Object.getOwnPropertyDescriptor(prototype, 'format')!;
  intercept(property, 'get', (get, self) => {
    const format = get.call(self) as Method;
    if (!formats.has(format)) formats.set(format, new Proxy(format, { apply }));
    return formats.get(format);
  });
  Object.defineProperty(prototype, 'format', property);
}
