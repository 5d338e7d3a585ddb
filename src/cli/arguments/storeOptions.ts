// The options of `run` and `register` for uploads to a store, and the argument of `pull` that names one.

import { resolve } from 'node:path';
import type { StoreOptions } from '../../host/flight/uploads.ts';
import type { ParsedOptions } from '../../host/options/parseOptions.ts';
import { readVariables } from '../../host/options/readRecording.ts';
import { UsageError } from '../../host/options/usageError.ts';

/** Undefined without `--store`. @throws UsageError */
export function readStoreOptions(parsed: ParsedOptions): StoreOptions | undefined {
  const { values, flags } = parsed;
  const store = values.get('store');
  if (store === undefined && flags.has('store-all')) throw new UsageError('--store-all needs --store');
  const hasVariables = readVariables(parsed).variablesIn !== undefined;
  if (flags.has('store-variables') && (store === undefined || !hasVariables))
    throw new UsageError('--store-variables needs --store and --variables');
  const omitsValues = !flags.has('store-variables');
  return store === undefined
    ? undefined
    : { location: parseStore(store), isContinuous: flags.has('store-all'), ...(omitsValues && { omitsValues }) };
}

/** A store gets what triggers save, so it needs some. */
export function withStoreDefaults(parsed: ParsedOptions): ParsedOptions {
  return parsed.values.has('store') ? { ...parsed, values: new Map([['save-on', 'exit,error'], ...parsed.values]) } : parsed;
}

/** @throws UsageError, which does not repeat the text: it may contain a password */
export function parseStore(text: string): string {
  if (!/^[a-z][a-z\d+.-]+:\/\//i.test(text)) return resolve(text);
  if (/^s3:\/\/[\w.-]+(?:\/[^?#]*)?$/.test(text)) return text;
  throw new UsageError('expected a folder or s3://BUCKET/PREFIX as the store, found another URL; AWS_ENDPOINT_URL names the server');
}
