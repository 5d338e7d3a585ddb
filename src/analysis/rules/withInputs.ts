// Adds the inputs of its calls to the message of a finding, in a trace with values.

import { type TextValue, translatableText } from '../../model/texts/translatableText.ts';
import type { TaskIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { callWithInputs, minShareOfCall } from '../calls/callInputs.ts';
import { timeOfEvidence } from '../findings/evidenceTime.ts';
import type { Evidence, Finding } from '../findings/finding.ts';

const maxCalls = 2;
const maxEvidence = 100;

/** The call replaces the name of its function if the message is about that call alone. Otherwise, a second sentence has the calls. */
export function withInputs(trace: Trace, finding: Finding): Finding {
  const { message, evidence, count } = finding;
  const tasks = [...new Set(evidence.slice(0, maxEvidence).map((row) => taskOf(trace, row)))];
  const calls = [...new Set(tasks.flatMap((task) => callWithInputs(trace, task) ?? []))];
  if (calls.length === 0) return finding;
  const name = trace.strings[trace.tasks.name[tasks[0]]];
  const isNamedOnce = message.values.filter((value) => value === name).length === 1;
  const at = message.values.indexOf(name);
  if (count === 1 && tasks.length === 1 && isNamedOnce && !message.english.includes(`{${at}}(`) && !tellsSum(trace, finding))
    return { ...finding, message: { ...message, values: message.values.with(at, calls[0]) } };
  const listed = [...calls.slice(0, maxCalls), ...(calls.length > maxCalls ? ['…'] : [])];
  const sentence = endsSentence(message) ? message : translatableText('{0}.', message);
  return { ...finding, message: translatableText('{0} This involves {1}.', sentence, listed.join(', ')) };
}

/** A message can end with the text of an error, which often has no full stop. */
function endsSentence(text: TextValue): boolean {
  if (typeof text === 'string') return /[.!?:…]["']?\s*$/.test(text);
  if (!('english' in text)) return false;
  const lastPlaceholder = /\{(\d+)\}$/.exec(text.english);
  return endsSentence(lastPlaceholder === null ? text.english : text.values[Number(lastPlaceholder[1])]);
}

/** Whether all durations in the message are longer than the evidence, so that they may be those of several calls. */
function tellsSum(trace: Trace, { message, evidence }: Finding): boolean {
  const [startNs, endNs] = timeOfEvidence(trace, evidence[0]);
  const durations = message.values.flatMap((value) => (typeof value === 'object' && 'ns' in value ? value.ns : []));
  return durations.length > 0 && endNs - startNs < Math.min(...durations) * minShareOfCall;
}

function taskOf({ waits, events, spans }: Trace, { kind, index }: Evidence): TaskIndex {
  return { task: index, wait: waits.task[index], event: events.task[index], span: spans.task[index] }[kind];
}
