// The option `--otlp URL`, and the headers that the standard variables of OpenTelemetry add to it.

import type { ParsedOptions } from '../../host/options/parseOptions.ts';
import { UsageError } from '../../host/options/usageError.ts';
import { attempt } from '../../model/attempt.ts';

/** Undefined without the option. A URL without a path gets the standard one. @throws UsageError, which does not repeat the URL */
export function readOtlpUrl({ values }: ParsedOptions): string | undefined {
  const text = values.get('otlp');
  if (text === undefined) return undefined;
  const url = attempt(() => new URL(text));
  if (url === undefined || !/^https?:$/.test(url.protocol)) throw new UsageError('--otlp: expected a URL such as http://localhost:4318');
  if (url.username + url.password !== '')
    throw new UsageError('--otlp: expected a URL without a user and a password; OTEL_EXPORTER_OTLP_HEADERS can hold a key');
  if (url.pathname === '/') url.pathname = '/v1/traces';
  return url.href;
}

/** @throws UsageError, which does not repeat the value */
export function readOtlpHeaders(env: NodeJS.ProcessEnv): Readonly<Record<string, string>> {
  const variable = env.OTEL_EXPORTER_OTLP_TRACES_HEADERS ? 'OTEL_EXPORTER_OTLP_TRACES_HEADERS' : 'OTEL_EXPORTER_OTLP_HEADERS';
  const pairs = (env[variable] ?? '').split(',').filter((pair) => pair.trim() !== '');
  return Object.fromEntries(
    pairs.map((pair, at) => {
      const [, name, value] = /^([\w!#$&'*+.^`|~-]+) *= *([ -~]*)$/.exec(attempt(() => decodeURIComponent(pair.trim())) ?? '') ?? [];
      if (name === undefined) throw new UsageError(`${variable}: expected name=value as its part ${at + 1}`);
      return [name.toLowerCase(), value!];
    }),
  );
}
