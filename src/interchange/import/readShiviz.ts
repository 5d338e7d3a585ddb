// Imports a log with vector clocks, as ShiViz reads it and GoVector or TLC write it. Each event becomes a mark, between its receives and its send.

import { entryOf } from '../../model/entryOf.ts';
import type { RecordedThread } from '../../model/stored/recordedRun.ts';
import { forAudience } from '../../model/texts/audience.ts';
import { checkCount, ImportError, importLimits, leftOut, lineAt, quote } from './importError.ts';
import { ShivizEvents } from './shivizEvents.ts';
import { orderEvents, type ShivizOrder } from './shivizOrder.ts';
import { findSyntax, type ShivizOptions, type ShivizSyntax, usualDelimiter } from './shivizParser.ts';
import { type Imported, ThreadWriter } from './threadWriter.ts';

const stepNs = 1e6;

interface Execution {
  readonly label: string;
  readonly events: ShivizEvents;
  readonly order: ShivizOrder;
}

/** `text`: with `\n` as its line break. Executions follow each other in time, each with its own nodes. @throws ImportError */
export function readShiviz(text: string, runId: string, options: ShivizOptions): Imported {
  const syntax = findSyntax(text, options);
  const all = readExecutions(text, syntax);
  const executions = all.filter(({ events }) => events.host.length > 0);
  if (executions.length === 0) {
    const expected = syntax.isGuessed
      ? 'OTLP, the JSON of Jaeger, Zipkin or Chrome, or lines with a host and its vector clock'
      : 'lines that match the parser';
    const first = /\S.*/.exec(text.slice(syntax.start));
    const place = first === null ? '' : lineAt(text, syntax.start + first.index);
    throw new ImportError(
      place,
      expected,
      quote(first?.[0]),
      forAudience({ terminal: 'describe the lines of a log with --parser', editor: 'describe the lines of a log with a parser' }),
    );
  }
  const threads: RecordedThread[] = [];
  let [startNs, events] = [0, 0];
  for (const execution of executions) {
    const { events: own, order } = execution;
    const endNs = startNs + (order.depth.reduce((most, depth) => Math.max(most, depth), 0) + 1) * stepNs;
    for (const [host, hostName] of own.hostNames.entries()) {
      const name = executions.length > 1 ? `${hostName} (${execution.label})` : hostName;
      checkCount(threads.length + 1, importLimits.threads, 'hosts');
      const writer = new ThreadWriter({ runId, pid: threads.length + 1, threadId: 0, name, startNs }, name);
      writeHost(writer, execution, host, startNs, events);
      threads.push(writer.finish(endNs));
    }
    startNs = endNs;
    events += own.host.length;
    checkCount(events, importLimits.events, 'events');
  }
  return { threads, notes: notesOf(text, syntax, all) };
}

function notesOf(text: string, { isGuessed, parser }: ShivizSyntax, executions: readonly Execution[]): readonly string[] {
  const skipped = executions.map(({ events }) => events.skipped).filter(({ count }) => count > 0);
  const count = skipped.reduce((sum, each) => sum + each.count, 0);
  return [
    'The log gives an order and no durations. Each event is shown as 1 ms.',
    ...(isGuessed
      ? [
          forAudience({
            terminal: `The parser was guessed, and --parser replaces it: ${parser.source}`,
            editor: `The parser was guessed, and another one can replace it: ${parser.source}`,
          }),
        ]
      : []),
    ...leftOut(count, 'line', `that the parser does not match, first ${lineAt(text, skipped[0]?.offset ?? 0)}`),
  ];
}

/** The usual delimiter applies only if the log is not one execution, because the text of an event can look like it. */
function readExecutions(text: string, syntax: ShivizSyntax): readonly Execution[] {
  try {
    return splitExecutions(text, syntax);
  } catch (error) {
    if (!(error instanceof ImportError) || syntax.delimiter !== undefined || text.search(usualDelimiter) < 0) throw error;
    return splitExecutions(text, { ...syntax, delimiter: usualDelimiter });
  }
}

/** Parts with the same label are one execution, as in the joined files of several hosts. */
function splitExecutions(text: string, { parser, delimiter, start }: ShivizSyntax): readonly Execution[] {
  const byLabel = new Map<string, ShivizEvents>();
  let [from, label, count] = [start, 'execution 1', 1];
  const readUntil = (to: number): void => entryOf(byLabel, label, () => new ShivizEvents(text)).read(parser, from, to);
  for (const match of delimiter === undefined ? [] : text.matchAll(delimiter)) {
    if (match.index < start) continue;
    readUntil(match.index);
    if (byLabel.get(label)!.host.length > 0) count++;
    [from, label] = [match.index + match[0].length, match.groups?.trace?.trim() || `execution ${count}`];
    checkCount(byLabel.size, importLimits.threads, 'executions');
  }
  readUntil(text.length);
  return [...byLabel].map(([name, events]) => ({ label: name, events, order: orderEvents(events) }));
}

function writeHost(writer: ThreadWriter, { events, order }: Execution, host: number, startNs: number, firstId: number): void {
  const { depth, firstSender, senders, isSend } = order;
  for (const event of order.byHost[host]) {
    const [timeNs, text] = [startNs + depth[event] * stepNs, events.texts[event]];
    for (let at = firstSender[event]; senders[at] >= 0; at++) writer.receive(timeNs, firstId + senders[at]);
    writer.mark(timeNs, text);
    if (isSend[event] === 1) writer.send(timeNs, firstId + event, messageName(text));
  }
}

/** Without their fields, a leading date and their numbers, the messages of one kind have one name. */
function messageName(text: string): string {
  const fieldsAt = text.indexOf(' · ');
  return (fieldsAt < 0 ? text : text.slice(0, fieldsAt)).replace(/^\d[\d .:/,TZ-]* (?:[AP]M )?/, '').replaceAll(/\d+/g, '#');
}
