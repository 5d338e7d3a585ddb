// Findings in the Static Analysis Results Interchange Format (SARIF) 2.1.0, with the properties that GitHub code scanning requires.

import { existsSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, sep } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { Severity } from '../../analysis/findings/finding.ts';
import { rules } from '../../analysis/rules/allRules.ts';
import { crc32 } from '../../model/stored/crc32.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { CheckReport, ReportedFinding } from './checkReport.ts';
import { withoutLinks } from './withoutLinks.ts';

const levels: Readonly<Record<Severity, string>> = { error: 'error', warning: 'warning', information: 'note' };

export interface SarifContext {
  /** Version of Trace Concurrency. */
  readonly version: string;
  /** URL of the root of the source files, with a slash at the end. */
  readonly root: string;
  /** Returns the URI of a file, relative to the root if it is inside. */
  readonly uriOf: (file: string) => string;
  /** For findings without a source location, because code scanning rejects results without one. */
  readonly program: SourceLocation;
}

export function sarifLog(report: CheckReport, context: SarifContext): object {
  const { findings, missing } = report;
  const counts = new Map<string, number>();
  return {
    $schema: 'https://json.schemastore.org/sarif-2.1.0.json',
    version: '2.1.0',
    runs: [
      {
        tool: { driver: { name: 'Trace Concurrency', semanticVersion: context.version, rules: rules.map(describeRule) } },
        originalUriBaseIds: { '%SRCROOT%': { uri: context.root } },
        invocations: [
          { executionSuccessful: report.verdict !== 'nothing checked', toolExecutionNotifications: missing.map(notificationOf) },
        ],
        columnKind: 'utf16CodeUnits',
        results: findings.map((finding) => resultOf(finding, context, counts)),
      },
    ],
  };
}

function notificationOf(missing: string): object {
  return { level: 'warning', message: { text: `Missing from the trace: ${plainText(missing)}` } };
}

function describeRule({ name, question, help, severity }: (typeof rules)[number]): object {
  const text = withoutPlaceholders(withoutLinks(help));
  return {
    id: name,
    shortDescription: { text: question },
    // Code scanning allows 1,000 characters here.
    fullDescription: { text: text.split('\n\n', 1)[0]! },
    help: { text, markdown: text },
    defaultConfiguration: { level: levels[severity] },
  };
}

/** `counts`: see {@link fingerprint}. */
function resultOf(finding: ReportedFinding, context: SarifContext, counts: Map<string, number>): object {
  const { rule, severity, message, suggestion, related } = finding;
  const place = finding.place ?? context.program;
  // Code scanning shows only the related locations that the message links to.
  const links = related.map((each, index) => `[${plainText(each.message)}](${index + 1})`);
  return {
    ruleId: rule,
    ruleIndex: rules.findIndex(({ name }) => name === rule),
    level: levels[severity],
    message: { text: [plainText(suggestion === null ? message : `${message} ${suggestion}`), ...links].join('\n') },
    locations: [{ physicalLocation: physicalLocation(place, context) }],
    relatedLocations: related.map((each, index) => ({
      id: index + 1,
      message: { text: plainText(each.message) },
      physicalLocation: physicalLocation(each.place, context),
    })),
    partialFingerprints: { 'finding/v1': fingerprint(`${rule} ${context.uriOf(place.file)} ${message}`, counts) },
  };
}

/** Section 3.11.5. */
function withoutPlaceholders(text: string): string {
  return text.replaceAll(/[{}]/g, '$&$&');
}

/** Section 3.11.6: a name of the program must not become a link. */
function plainText(text: string): string {
  return withoutPlaceholders(text).replaceAll(/[\\[\]]/g, '\\$&');
}

function physicalLocation({ file, line, column }: SourceLocation, { uriOf }: SarifContext): object {
  const uri = uriOf(file);
  const startLine = Math.max(1, line);
  const startColumn = Math.max(1, column);
  return {
    artifactLocation: URL.canParse(uri) ? { uri } : { uri, uriBaseId: '%SRCROOT%' },
    region: { startLine, startColumn, endLine: startLine, endColumn: startColumn + 1 },
  };
}

/** Identifies a result in later runs, even if its line, times and counts have changed. The same texts are numbered. */
function fingerprint(text: string, counts: Map<string, number>): string {
  const hash = crc32(new TextEncoder().encode(text.replaceAll(/\d[\d.,]*( (ns|µs|ms|s|min|h|d)\b)?/g, ''))).toString(16);
  const count = (counts.get(hash) ?? 0) + 1;
  counts.set(hash, count);
  return `${hash}:${count}`;
}

/**
 * URIs of source files relative to their repository, as code scanning expects them.
 * The closest folder above `folder` that contains a Git repository; without one, `folder` itself.
 */
export function sourceRoot(folder: string): string {
  for (let at = folder; ; at = dirname(at)) {
    if (existsSync(join(at, '.git'))) return at;
    if (dirname(at) === at) return folder;
  }
}

/** Returns a relative URI for files in `root`, and an absolute one for others. `file`: absolute path or URL. */
export function uriOf(file: string, root: string): string {
  const path = file.startsWith('file:') && URL.canParse(file) ? fileURLToPath(file) : file;
  if (!isAbsolute(path)) return URL.canParse(path) ? path : encodeURI(path);
  const near = relative(root, path);
  if (near === '' || isAbsolute(near) || near.split(sep)[0] === '..') return pathToFileURL(path).href;
  return near.split(sep).map(encodeURIComponent).join('/');
}
