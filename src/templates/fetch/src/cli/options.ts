// The options of the command line, and its help.

import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import type { InputOptions } from '../input/open.ts';
import { type Hooks, type Limit, limits, type Settings } from '../settings.ts';

const flagOf = (name: string) => name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
/** The longest delay that a timer accepts. */
const maxNumber = 2 ** 31 - 1;

export const help = `Usage:
  node src/main.ts fetch SOURCE [options]        fetch URLs; the same command resumes after a stop or crash
  node src/main.ts export DB [FILE] [--failed]   write FILE as .csv, .jsonl, .ndjson or .parquet, or print JSON Lines
  node src/main.ts worker [--redis URL]          fetch for runs with --redis; accepts --connections, --cache and --hooks

SOURCE is one of:
  a list                   text, CSV, TSV, JSON or JSON Lines, also with gzip; - is standard input
  a pattern                'https://example.com/items/{1..1000000}', with steps {0..900..100} or lists {a,b}
  a pattern and a list     'https://example.com/users/{id}' users.csv
  a .ts or .js file        its default export generates URLs, or objects { url, method, body, headers, columns }

Lists:
  --column NAME            the column with the URLs, by name or number, if there are several
  --separator CHARACTER    or tab, space or none, if the content does not show it
  --encoding NAME          if it is not UTF-8, such as windows-1252 or utf-16le
  --as-is                  accept rows and values that look like mistakes, such as null or 1.2E+17
  --unique                 drop duplicates
  --keep-columns           store the other columns with the results

Requests:
  --header 'Name: value'   send this header; can contain columns, and be repeated
  --header-origin ORIGIN   who gets the headers, if the input has several origins; can be repeated, and '*' means all
  --method NAME            instead of GET
  --body TEXT              JSON, XML or form data; can contain columns such as {id}
  --requests               take each request from the columns method, body and headers
  --idempotency-header H   allow to repeat POST and PATCH, with a key in the header H, such as Idempotency-Key
  --resend                 continue after a crash, although a POST or PATCH without a key can be executed twice
  --follow-next            fetch the pages that Link headers name
  --hooks FILE             a module that exports refresh (new credentials), nextPage, or both
  --keep-header NAME       store this header of each response; can be repeated

Export:
  --field PATH             keep this field of each JSON body instead of the body, such as total.cents or @odata.id; can be repeated
  --each PATH              write a row for each item of this array; . is the whole body

Options:
  --out DB                 SQLite file for the results (results.db)
  --retry-failed           fetch the failures in DB again, and replace them
  --ca FILE                also trust these certificates
  --cache FILE             keep responses; runs with a new --out download only what has changed
  --metrics [HOST:]PORT    serve /metrics for Prometheus (on 127.0.0.1)
  --redis URL              let workers fetch (REDIS_URL, or redis://127.0.0.1:6379)
  --workers N              start N workers on this machine; needs Redis (with --redis, one for each CPU)
  --quiet                  print only errors

Limits:
${Object.entries(limits)
  .map(([name, { initial, text }]) => `  ${`--${flagOf(name)} N`.padEnd(25)}${text} (${initial})`)
  .join('\n')}

Exit codes: 0 every URL has succeeded; 1 error, or no valid URL; 2 some URLs have failed; 3 stopped early.`;

export type Flags = ReturnType<typeof parseCommandLine>['values'];

const each = <Option, Name extends string>(option: Option, names: readonly Name[]) =>
  Object.fromEntries(names.map((name) => [name, option])) as Record<Name, Option>;

export function parseCommandLine() {
  const [text, flag] = [{ type: 'string' }, { type: 'boolean', default: false }] as const;
  const options = {
    ...Object.fromEntries(Object.keys(limits).map((name) => [flagOf(name), text])),
    ...each(text, ['column', 'separator', 'encoding', 'method', 'body', 'idempotency-header', 'hooks']),
    ...each(text, ['ca', 'cache', 'metrics', 'redis', 'workers', 'each']),
    ...each(flag, ['retry-failed', 'failed', 'quiet', 'as-is', 'unique', 'keep-columns', 'requests', 'resend', 'follow-next']),
    out: { type: 'string', default: 'results.db' },
    header: { type: 'string', short: 'H', multiple: true },
    'header-origin': { type: 'string', multiple: true },
    'keep-header': { type: 'string', multiple: true },
    field: { type: 'string', multiple: true },
    help: { ...flag, short: 'h' },
  } as const;
  try {
    return parseArgs({ options, allowPositionals: true });
  } catch (error) {
    throw new Error(`${(error as Error).message.split(/\.\s/)[0]}. Use --help to list the options.`);
  }
}

export function readInputOptions(flags: Flags): InputOptions {
  const { column, encoding, unique, method, body, requests } = flags;
  const separator = flags.separator?.replace('\\t', 'tab');
  return { column, separator, encoding, unique, method, body, requests, keepColumns: flags['keep-columns'], asIs: flags['as-is'] };
}

export async function readSettings(flags: Flags): Promise<Partial<Settings>> {
  const numbers = (Object.keys(limits) as Limit[]).flatMap((name) => {
    const text = (flags as Record<string, unknown>)[flagOf(name)];
    return typeof text === 'string' ? [[name, readNumber(flagOf(name), text, limits[name].min)]] : [];
  });
  const headers = Object.fromEntries((flags.header ?? []).map(readHeader));
  return {
    ...Object.fromEntries(numbers),
    headers,
    headerOrigins: flags['header-origin'] ?? [],
    keepHeaders: (flags['keep-header'] ?? []).flatMap((names) => names.split(/\s*,\s*/)),
    cache: flags.cache,
    ca: flags.ca && readCertificates(flags.ca),
    followNext: flags['follow-next'],
    idempotencyHeader: flags['idempotency-header'],
    hooks: flags.hooks === undefined ? undefined : await importHooks(flags.hooks),
  };
}

async function importHooks(path: string): Promise<Hooks> {
  const { refresh, nextPage } = await import(pathToFileURL(path).href);
  if (typeof (refresh ?? nextPage) !== 'function')
    throw new Error(`--hooks: expected that ${path} exports a function refresh or nextPage.`);
  return { refresh, nextPage };
}

export const readRedisUrl = (flags: Flags): string => flags.redis ?? process.env.REDIS_URL ?? 'redis://127.0.0.1:6379';

export function readNumber(flag: string, text: string, min: number): number {
  if (text.trim() !== '' && Number(text) >= min && Number(text) <= maxNumber) return Number(text);
  throw new Error(`--${flag}: expected a number from ${min} to ${maxNumber}, found "${text}".`);
}

function readHeader(text: string): [string, string] {
  const colon = text.indexOf(':');
  if (colon < 1) throw new Error(`--header: expected "Name: value", found no name and colon.`);
  return [text.slice(0, colon), text.slice(colon + 1).trim()];
}

function readCertificates(path: string): string {
  const text = readFileSync(path, 'utf8');
  try {
    new X509Certificate(text);
    return text;
  } catch {
    throw new Error(`--ca: expected certificates in PEM format in ${path}.`);
  }
}
