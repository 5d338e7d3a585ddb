// Describes a step in words, and as a place that leads to its source line and its evidence.

import { type TextValue, type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import { shortLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Evidence } from '../findings/finding.ts';
import { functionName } from '../findings/rule.ts';
import type { Place } from './difference.ts';
import type { RunStep, StepKind } from './step.ts';

type Clause = (name: TextValue, line: TextValue) => TranslatableText;

const callbackRan: Clause = (name, line) => translatableText('the {0} callback at {1} ran', name, line);
const clauses: Readonly<Record<StepKind, Clause>> = {
  call: (name, line) => translatableText('{0} at {1} was called', name, line),
  resume: (name, line) => translatableText('{0} resumed at {1}', name, line),
  reaction: callbackRan,
  callback: callbackRan,
  interval: callbackRan,
  request: (name) => translatableText('the request {0} arrived', name),
  response: (name) => translatableText('the response to {0} arrived', name),
  message: (name) => translatableText('a message from {0} arrived', name),
  output: (text) => translatableText('"{0}" was printed', text),
};

/** `save resumed at store.ts:12` */
export function describeRunStep(step: RunStep, name: TextValue = nameOfRunStep(step), line: TextValue = lineOf(step)): TranslatableText {
  if (step.messageName !== undefined) return translatableText('the message {0} from {1} arrived', step.messageName, name);
  return clauses[step.kind](name, line);
}

export function nameOfRunStep({ kind, name }: RunStep): TextValue {
  return kind === 'output' ? name : functionName(name.replace(/, async …\)$/, ')'));
}

/** For steps with one label. Requests share a label if their paths differ only in numbers. */
export function nameOfRunSteps(steps: readonly RunStep[]): TextValue {
  const isHttp = steps[0].kind === 'request' || steps[0].kind === 'response';
  const [first, second, third] = new Set(steps.map(({ name }) => name));
  if (!isHttp || second === undefined) return nameOfRunStep(steps[0]);
  return third === undefined ? translatableText('{0} or {1}', first, second) : translatableText('{0} or a similar one', first);
}

/** `store.ts:12`; empty if unknown. */
export function lineOf({ run, source }: RunStep): string {
  const location = sourceLocation(run.trace, source);
  return location === null ? '' : shortLocation(location);
}

export function placeOfRunStep(step: RunStep, message: TranslatableText = describeRunStep(step)): Place {
  return {
    run: step.run.name,
    message: step.hasHappened ? message : translatableText('did not happen: {0}', message),
    location: sourceLocation(step.run.trace, step.source),
    evidence: evidenceOf(step),
  };
}

function evidenceOf({ kind, task, wait, position }: RunStep): Evidence {
  if (wait >= 0) return { kind: 'wait', index: wait };
  return kind === 'call' ? { kind: 'task', index: task } : { kind: 'event', index: position };
}
