// The state of the program when the selected step ends: who is ready in which queue, who waits for what, and the output so far.

import { queues } from '../../../src/analysis/steps/queues.ts';
import { queueLabel, queuePath, type ShownStep, type ShownWait, type StepPicture } from '../../../src/layout/steps/stepPicture.ts';
import { type SourceLocation, shortLocation } from '../../../src/model/trace/sourceLocation.ts';
import { formatCount } from '../../../src/text/format.ts';
import { t } from '../../../src/text/translate.ts';
import { button, type Child, element } from '../../dom/element.ts';
import { section } from '../../dom/sections.ts';
import { sourceLink } from '../phrases.ts';
import type { SelectionActions } from './causeSections.ts';

const maxListed = 12;

/** For screen readers. */
export function stepText({ steps, omitted }: StepPicture, at: number): string {
  const step = steps[at];
  return [titleOf(step.number, steps.at(-1)!.number + omitted), step.name, queuePath(step), ...step.effects.slice(0, maxListed)].join(', ');
}

function titleOf(number: number, count: number): string {
  return t('Step {0} of {1}', formatCount(number), formatCount(count));
}

export function stepSection({ steps, waits, omitted }: StepPicture, at: number, actions: SelectionActions): HTMLElement {
  const step = steps[at];
  // A wait can start and end at the very end of the step, and the next step then belongs to it.
  const others = waits.filter(({ fromNs, toNs }) => fromNs <= step.toNs && toNs >= step.toNs && toNs > step.fromNs);
  const isReady = ({ readyNs, queue, isOpen }: ShownWait): boolean => queue !== null && !isOpen && readyNs <= step.toNs;
  const stepButton = (command: 'previous' | 'next', label: string): HTMLElement =>
    button(
      { class: 'outlined', id: `${command}-step`, 'aria-label': label, title: `${label} (${actions.keyOf(command)})` },
      () => actions.run(command),
      command === 'next' ? '→' : '←',
    );
  const title = element('h2', {}, titleOf(step.number, steps.at(-1)!.number + omitted));
  const place = step.location && sourceLink(step.location, actions.reveal, shortLocation(step.location));
  return element(
    'div',
    { class: 'step-state' },
    element('div', { class: 'step-heading' }, title, stepButton('previous', t('Previous step')), stepButton('next', t('Next step'))),
    element('p', {}, element('b', {}, step.name), ` · ${queuePath(step)}`, place && ' · ', place),
    step.effects.length === 0 ? null : listOf(step.effects.map((text) => [text])),
    readySection(others.filter(isReady), actions),
    waitingSection(
      others.filter((wait) => !isReady(wait)),
      actions,
    ),
    outputSection(steps.slice(0, at + 1)),
  );
}

function listOf(items: readonly (readonly Child[])[]): HTMLElement {
  const rest = items.length > maxListed ? [[t('and {0} more', formatCount(items.length - maxListed))]] : [];
  return element('ul', {}, ...[...items.slice(0, maxListed), ...rest].map((item) => element('li', {}, ...item)));
}

function lineLink(location: SourceLocation | null, { reveal }: SelectionActions): readonly Child[] {
  return location === null ? [] : [' ', sourceLink(location, reveal, `:${location.line}`)];
}

/** Within a queue, in the order in which they became ready. */
function readySection(ready: readonly ShownWait[], actions: SelectionActions): Child {
  const byQueue = Map.groupBy(
    ready.toSorted((a, b) => a.readyNs - b.readyNs || a.toNs - b.toNs),
    ({ queue }) => queue,
  );
  const entries = queues.flatMap((queue) => {
    const calls = byQueue.get(queue)?.map(({ name, location }) => [name, ...lineLink(location, actions)]);
    return calls === undefined ? [] : [element('dt', {}, queueLabel(queue)), element('dd', {}, listOf(calls))];
  });
  return entries.length === 0 ? null : section(t('Ready after this step'), null, element('dl', { class: 'properties' }, ...entries));
}

function waitingSection(waiting: readonly ShownWait[], actions: SelectionActions): Child {
  const items = waiting.map(({ name, target, location }) => [
    name,
    ' ',
    element('span', { class: 'dim' }, target),
    ...lineLink(location, actions),
  ]);
  return items.length === 0 ? null : section(t('Waiting'), null, listOf(items));
}

function outputSection(steps: readonly ShownStep[]): Child {
  const lines = steps.flatMap(({ output }) => output);
  const shown = lines.length > maxListed ? ['…', ...lines.slice(-maxListed)] : lines;
  return lines.length === 0 ? null : section(t('Output of these calls so far'), null, element('pre', {}, shown.join('\n')));
}
