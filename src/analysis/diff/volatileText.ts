// Masks what a printed line says only about its own run: the time at which it was printed, and the run's pids and ports.
//
// A date that a program has computed is a result, and stays. So a text is a timestamp only if the trace shows that it was the current time.

import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';

const [secondMs, minuteMs, dayMs] = [1000, 60_000, 86_400_000];
/** The offsets of all time zones are multiples of this. */
const zoneStepMs = 15 * minuteMs;
/** A logger can print a line somewhat after it has read the clock. */
const maxDelayMs = 2 * secondMs;

/** `2027-01-09T`, `1/9/27, `, `09/Jan/2027:`, `Sat Jan 09 2027 `, `Sat, 09 Jan 2027 ` */
const datePattern = String.raw`\d{1,4}[-/.]\w{1,3}[-/.]\d{1,4}(?:[T:]|,? )|(?:[A-Z][a-z]{2},? ){1,2}\d\d? (?:[A-Z][a-z]{2} )?(?:\d{4} )?`;
const clockPattern = String.raw`(\d\d?):(\d\d)(?::(\d\d)(?:[.,]\d{1,9})?)?(?:\s?[AP]M)?`;
const timestampPattern = new RegExp(String.raw`(?<!\d)(${datePattern})?${clockPattern}(?!\d)`, 'g');
const numberPattern = /(?<![\w.])\d+(?:\.\d+)?(?!\w)/g;

/** Two lines that differ only in their timestamps, pids and ports have the same result. `atNs`: when the line was printed. */
export function createMask(trace: Trace): (text: string, atNs: Nanoseconds) => string {
  const startMs = Date.parse(trace.header.startedAt);
  const pids = new Set(trace.threads.map(({ pid }) => String(pid)));
  const ports = portsOf(trace);
  return (text, atNs) => {
    const nowMs = startMs + atNs / 1e6;
    const maskNumber = (number: string): string => {
      if (pids.has(number)) return '\0pid';
      if (ports.has(number)) return '\0port';
      return isEpochTime(Number(number), nowMs) ? '\0time' : number;
    };
    return text
      .replaceAll(timestampPattern, (stamp, date, hour, minute, second) => maskTimestamp({ date, hour, minute, second }, nowMs) ?? stamp)
      .replaceAll(numberPattern, maskNumber);
  };
}

function portsOf({ threads, messages }: Trace): ReadonlySet<string> {
  const listening = threads.flatMap(({ node }) => node?.addresses ?? []).flatMap((address) => /:(\d+)$/.exec(address)?.[1] ?? []);
  const connected = [...new Set(messages.serverPort)].filter((port) => port > 0);
  return new Set([...listening, ...connected.map(String)]);
}

/** In milliseconds or in seconds. */
function isEpochTime(number: number, nowMs: number): boolean {
  return Math.abs(number - nowMs) <= maxDelayMs || Math.abs(number * secondMs - nowMs) <= maxDelayMs + secondMs;
}

interface Timestamp {
  readonly date: string | undefined;
  readonly hour: string;
  readonly minute: string;
  readonly second: string | undefined;
}

/** The trace has no time zone, so the mask keeps the offset from UTC, in which both runs must agree. Null for another time. */
function maskTimestamp({ date, hour, minute, second }: Timestamp, nowMs: number): string | null {
  const halfDayMs = dayMs / 2;
  const precisionMs = second === undefined ? minuteMs : secondMs;
  const printedMs = (Number(hour) * 60 + Number(minute)) * minuteMs + Number(second ?? 0) * secondMs + precisionMs / 2;
  const aheadMs = printedMs - (nowMs % halfDayMs) + halfDayMs;
  const zone = Math.round(aheadMs / zoneStepMs);
  if (!(Math.abs(aheadMs - zone * zoneStepMs) <= precisionMs / 2 + maxDelayMs)) return null;

  const otherDate = date === undefined || isToday(date, nowMs) ? '' : date;
  return `${otherDate}\0time${zone % (halfDayMs / zoneStepMs)}z`;
}

/** In some time zone. */
function isToday(date: string, nowMs: number): boolean {
  const numbers = date.match(/\d+/g)!.map(Number);
  const monthIsNamed = /[a-z]/.test(date);
  return [nowMs - dayMs / 2, nowMs + dayMs / 2].some((localMs) => {
    const local = new Date(localMs);
    return numbers.includes(local.getUTCDate()) && (monthIsNamed || numbers.includes(local.getUTCMonth() + 1));
  });
}
