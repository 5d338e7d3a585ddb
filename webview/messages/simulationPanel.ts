// The sections of the panel for a simulated run: its faults, the ways to run it again, and the next steps.

import type { StepState } from '../../src/model/schedule/steps.ts';
import type { StepRequest } from '../../src/protocol/simulatedRuns.ts';
import { formatCount, formatDuration } from '../../src/text/format.ts';
import { t } from '../../src/text/translate.ts';
import { button, type Child, element } from '../dom/element.ts';
import { pageHeading, section } from '../dom/sections.ts';
import type { SimulationHost } from '../host/simulationHost.ts';
import type { DiagramControl, DiagramState } from './diagramControl.ts';
import { type ActionGroup, stepsOfMessage, stepsOfNode, variationsOfFocus } from './faultActions.ts';

const maxPending = 50;
const waitsMs = [100, 1000];

/** `page`: that of any run, with its heading first. `host`: undefined if nothing can be run. */
export function withSimulation(
  page: readonly Child[],
  state: DiagramState,
  control: DiagramControl,
  host: SimulationHost | undefined,
): readonly Child[] {
  if (state.diagram?.simulation === undefined) return page;
  const [heading, ...rest] = page;
  const steps = host?.steps.get().state;
  const faults = faultSection(control);
  if (host !== undefined && steps) return [...stepSections(state, steps, host), faults, ...(state.focus === null ? rest : page)];
  const groups = host === undefined ? [] : variationsOfFocus(state, host);
  const hint = host && element('p', { class: 'dim' }, t('Select or right-click an event to replay the run with another fault.'));
  if (state.focus === null) return [heading, faults, hint ?? null, ...rest];
  // The sentences about the selection stay below its heading.
  const at = rest.findIndex((child) => child instanceof HTMLElement && child.matches('section'));
  const again = groups.length === 0 ? null : section(t('Replay with a fault'), null, actionList(groups));
  return [heading, ...rest.slice(0, at), again, faults, ...rest.slice(at)];
}

function faultSection(control: DiagramControl): Child {
  const items = control.store.get().diagram!.simulation!.faults.map(({ point, sentence }, at) => {
    const select = (): void => void control.select({ kind: 'point', point, move: 'stay' });
    return element('li', {}, button({ class: 'link', 'data-key': `fault ${at}` }, select, sentence));
  });
  return items.length === 0 ? null : section(t('Faults'), null, element('ol', { class: 'milestones faults' }, ...items));
}

function stepSections(state: DiagramState, steps: StepState, host: SimulationHost): readonly Child[] {
  const { nowMs, pending, nodes } = steps;
  const step = (title: string, request: StepRequest, disabled = false): HTMLElement =>
    button({ class: 'outlined', 'data-key': title, disabled }, () => host.takeStep(request), title);
  const buttons = [
    step(t('Deliver All'), { kind: 'deliver', message: 'all' }, pending.length === 0),
    step(t('Wait for a Message'), { kind: 'next' }),
    ...waitsMs.map((ms) => step(t('Wait {0}', formatDuration(ms * 1e6)), { kind: 'wait', ms })),
    step(t('End and Save'), { kind: 'quit' }),
  ];
  const messages = pending.slice(0, maxPending).map((each) => stepsOfMessage(state, steps, each, host));
  const breakable = nodes.map(({ id }) => stepsOfNode(state, steps, id, host)).filter(({ actions }) => actions.length > 0);
  return [
    pageHeading(t('Step by step, at {0}', formatDuration(nowMs * 1e6)), t('Each message is held until you deliver it.')),
    element('div', { class: 'step-buttons' }, ...buttons),
    section(
      t('Pending messages'),
      formatCount(pending.length),
      pending.length === 0 ? null : actionList(messages),
      pending.length > maxPending ? element('p', { class: 'dim' }, t('and {0} more', formatCount(pending.length - maxPending))) : null,
    ),
    section(t('Nodes'), null, actionList(breakable)),
  ];
}

function actionList(groups: readonly ActionGroup[]): HTMLElement {
  const item = ({ title, actions }: ActionGroup, at: number): HTMLElement =>
    element(
      'li',
      {},
      element('div', {}, title),
      element(
        'div',
        { role: 'group', 'aria-label': title },
        ...actions.map((action) => button({ class: 'link', 'data-key': `${action.title} ${at}` }, action.run, action.title)),
      ),
    );
  return element('ul', { class: 'fault-actions' }, ...groups.map(item));
}
