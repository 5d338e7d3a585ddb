// Reads the records of format 1 that format 2 has replaced, and passes on their successors. No opcode has two meanings.

import type { StoredValue } from '../facts/fields.ts';
import { type FieldsOf, type ObservationKind, observationTypes } from '../facts/observations.ts';
import { awaitSteps, builtins, lastName, type Site, type SiteFacts, type SiteKind, siteKinds, siteUses } from '../facts/sites.ts';
import { accessKinds, contextSteps } from '../kinds/accessKinds.ts';
import { handleKinds } from '../kinds/handleKinds.ts';
import type { ByteReader } from '../wire/byteReader.ts';
import type { Records } from '../wire/records.ts';
import { requestNameIn, responseTo, sequels } from '../wire/responses.ts';

/** The sites of `sourceFile` have no values. */
export const retiredRecords = {
  sourceFile: { opcode: 3, fields: ['text', 'sites'] },
  http: { opcode: 57, fields: ['time', 'unsigned', 'byte', 'unsigned', 'text'] },
  activityEnd: { opcode: 67, fields: ['time', 'unsigned', 'byte', 'text', 'unsigned', 'byte', 'text'] },
  observation: { opcode: 68, fields: ['time', 'byte', 'unsigned', 'unsigned', 'unsigned', 'text'] },
  activityDetail: { opcode: 102, fields: ['unsigned', 'text'] },
} as const;

/** An observation of format 1. */
interface Row {
  readonly kind: string | undefined;
  readonly time: number;
  readonly site: number;
  readonly object: number;
  readonly value: number;
  readonly name: string;
}

/** One for each thread, because some facts were spread over adjacent records. */
export class RetiredRecords {
  /** The last observations, the latest first. */
  #earlier: readonly Row[] = [];

  /** @returns false if the opcode is not one of a retired record */
  read(opcode: number, input: ByteReader, readTime: () => number, into: Records): boolean {
    if (opcode === retiredRecords.sourceFile.opcode) into.sourceFile(input.text(), readSites(input));
    else if (opcode === retiredRecords.activityDetail.opcode) into.activityStatus(input.unsigned(), statusIn(input.text()));
    else if (opcode === retiredRecords.activityEnd.opcode) readActivityEnd(readTime(), input, into);
    else if (opcode === retiredRecords.http.opcode) readHttp(readTime(), input, into);
    else if (opcode === retiredRecords.observation.opcode) this.#readObservation(readTime(), input, into);
    else return false;
    return true;
  }

  #readObservation(time: number, input: ByteReader, into: Records): void {
    const kind = firstObservationKinds[input.byte()];
    const row = { kind, time, site: input.unsigned(), object: input.unsigned(), value: input.unsigned(), name: input.text() };
    const converted = convertObservation(row, this.#earlier);
    this.#earlier = [row, ...this.#earlier.slice(0, 1)];
    // A reader skips an unknown kind, and keeps its time.
    into.observation(time, converted?.code ?? -1, row.site, converted?.values ?? []);
  }
}

function statusIn(detail: string): number {
  return Number(/^HTTP (\d{1,3})$/.exec(detail)?.[1] ?? 0);
}

function readActivityEnd(time: number, input: ByteReader, into: Records): void {
  const start = [input.unsigned(), input.byte(), input.text(), input.unsigned(), input.byte()] as const;
  const detail = input.text();
  into.activityEnd(time, ...start, statusIn(detail) === 0 ? detail : '', statusIn(detail));
}

function readHttp(time: number, input: ByteReader, into: Records): void {
  const start = [input.unsigned(), input.byte(), input.unsigned()] as const;
  const name = input.text();
  const [, code = 0, protocol] = /^(\d{3})(?: (?!for )(\S+))?(?: for |$)/.exec(name) ?? [];
  const { status, sequel } = responseTo(requestNameIn(name), Number(code), protocol);
  into.http(time, ...start, name, status, sequels.indexOf(sequel));
}

function stored<Kind extends ObservationKind>(kind: Kind, values: FieldsOf<Kind>): { code: number; values: readonly StoredValue[] } {
  return { code: observationTypes[kind].code, values: observationTypes[kind].fields.encode(values) };
}

/** Undefined for a row that is only a part of the next one. */
function convertObservation(
  { kind, time, object, value, name }: Row,
  [last, beforeLast]: readonly Row[],
): ReturnType<typeof stored> | undefined {
  const siteOfLast = (expected: string): number => (last?.kind === expected ? last.site : 0);
  switch (kind) {
    case 'ignoredPromise':
      return stored(kind, { newer: value, alternatives: object });
    case 'secondAccess': {
      const [first, other] = last?.kind === 'otherWrite' ? [beforeLast, last] : [last, undefined];
      if (first?.kind !== 'firstAccess') return undefined;
      const timeOf = (row: Row | undefined): number => (row === undefined ? 0 : row.object * 2 ** 32 + row.value);
      const earlier = { firstSource: first.site, firstNs: timeOf(first), otherSource: other?.site ?? 0, otherNs: timeOf(other) };
      return stored(kind, { access: accessKinds[value]!, ...earlier, otherFirstSource: 0, otherFirstNs: 0 });
    }
    case 'missingContext':
    case 'foreignContext':
      return stored(kind, { step: contextSteps[value]!, queuedSource: 0 });
    case 'stallFrame':
      return stored(kind, { stallNs: object * 1e6, callee: name });
    case 'errorFrame':
      return stored(kind, { depth: value });
    case 'handleCreated':
    case 'handlesReleased':
      return stored(kind, { group: object, handle: handleKinds[value]! });
    case 'handlesOpen':
      return stored(kind, {
        group: object,
        handle: handleKinds[value]!,
        remotePort: name,
        isCaller: last?.kind === kind && last.object === object,
        packageSource: 0,
        openingPackage: '',
      });
    case 'connectionClosed':
    case 'connectionFailed':
      return stored(kind, { serverPort: Math.floor(object / 2 ** 16), clientPort: object % 2 ** 16, errorCode: name });
    case 'secondAnswer':
      return stored(kind, { firstSource: siteOfLast('firstAnswer') });
    case 'lateListener':
      return stored(kind, {
        emitSource: siteOfLast('unheardEvent'),
        event: '',
        missed: 0,
        firstNs: 0,
        createdNs: 0,
        isFinal: false,
        isDirect: false,
      });
    case 'unansweredRequest':
      return stored(kind, { obstacle: object, receivedNs: value === 0 ? 0 : Math.max(0, time - (value - 1) * 1000), requestNs: 0 });
  }
  // The fields of all other kinds are `object` and `value`, in this order.
  return kind !== undefined && kind in observationTypes
    ? { code: observationTypes[kind as ObservationKind].code, values: [object, value] }
    : undefined;
}

/** Keeps the number of sites, because their ids are their positions. */
function readSites(input: ByteReader): readonly Site[] {
  const sites: Site[] = [];
  for (let rest = input.unsigned(); rest > 0; rest--) {
    const [stored, name] = [firstSiteKinds[input.byte()], input.text()];
    const ofPrevious = factsOfPrevious(stored, name);
    if (ofPrevious !== undefined && sites.length > 0) sites.push({ ...sites.pop()!, ...ofPrevious });
    const use = siteUses.find((each) => each === stored);
    const kind = ofPrevious !== undefined ? 'unused' : use !== undefined ? 'result' : (stored as SiteKind);
    const facts = ofPrevious ?? { ...(use && { use }), ...factsInName(stored, name) };
    sites.push({ kind: Math.max(0, siteKinds.indexOf(kind)), name, line: input.unsigned(), column: input.unsigned(), ...facts });
  }
  return sites;
}

/** These kinds of sites described the site before them. */
function factsOfPrevious(kind: string | undefined, name: string): SiteFacts | undefined {
  const step = awaitSteps.find((each) => each === kind);
  if (step !== undefined) return { step, callee: name };
  if (kind === 'awaited callback API') return { use: kind, callee: name };
  if (kind === 'awaited event') return { event: name };
  if (kind === 'timer callback') return { callback: name };
  return kind === 'caller' ? { caller: name } : undefined;
}

function factsInName(kind: string | undefined, name: string): SiteFacts {
  if (kind === 'call') {
    const builtin = builtins.find((each) => each === (name.startsWith('Atomics.') ? 'Atomics' : lastName(name)));
    return builtin === undefined ? {} : { builtin };
  }
  if (kind === 'lock') {
    const lockMethod = name.endsWith('acquire()') ? 'acquire' : /\.(?:end|drain)\(\)$/.test(name) && 'close';
    return { ...(lockMethod && { lockMethod }), ...(/^this\.[#\w]+\(\)$/.test(name) && { isOwnMethod: true }) };
  }
  const [, passedTo = '', rest = ''] = /^(?:new )?([^(]+)\((.*)\)$/.exec(name) ?? [];
  if (kind === 'named callback') return { passedTo, callback: rest };
  const isCallback = (kind === 'async function' || kind === 'async generator') && rest.endsWith('async …');
  const event = /^.(.+)., async …$/.exec(rest)?.[1];
  return isCallback ? { passedTo, ...(event && { event }) } : {};
}

// biome-ignore format: a list that never changes
/** The kinds of sites and observations of format 1, by their codes. */
export const firstSiteKinds: readonly string[] = [
  'async function', 'async generator', 'await', 'for await', 'yield', 'call', 'error', 'ignored line', 'ignored file', 'dropped',
  'dropped in try', 'used as value', 'first step', 'next step', 'loop step', 'rest of step', 'access', 'lock', 'awaited event',
  'destructured', 'caller', 'predicate result', 'not returned', 'returned in try', 'returned before cleanup', 'named callback',
  'awaited callback API', 'possible loop step', 'timer callback',
];

// biome-ignore format: a list that never changes
export const firstObservationKinds: readonly string[] = [
  'unknown', 'ignoredPromise', 'firstAccess', 'otherWrite', 'secondAccess', 'missingContext', 'foreignContext', 'stallFrame',
  'errorFrame', 'handleCreated', 'handlesOpen', 'handlesReleased', 'connectionClosed', 'connectionFailed', 'firstAnswer',
  'secondAnswer', 'lockRequested', 'lockGranted', 'lockGrantedToCallback', 'lockReleased', 'poolUsed', 'jobQueued', 'jobStarted',
  'jobReturned', 'lockLimitReached', 'timedSleep', 'leaseRequested', 'leaseGranted', 'unreadOutput', 'openInput', 'unreadResponse',
  'pausedResponse', 'unfinishedWrite', 'unreadTransform', 'unansweredRequest', 'obstacleCleared', 'unheardEvent', 'lateListener',
  'nestedJobQueued', 'watchRequested', 'listenerPassed', 'omittedRequests',
];
