// The next step of the run: one button that fits its evidence, and the section "What to try next" with the reason.

import type { Detail, NextStep } from '../../../src/protocol/nextStep.ts';
import { t, translatable } from '../../../src/text/translate.ts';
import { button, type Child, element } from '../../dom/element.ts';
import { section } from '../../dom/sections.ts';
import { historyDisclosure } from './leftList.ts';
import type { StoryActions } from './storyActions.ts';

/** Null for a cluster, whose Messages view has that button. */
const titles: Readonly<Record<Detail, string | null>> = {
  profile: translatable('Record CPU Samples…'),
  deep: translatable('Record Inside Packages…'),
  include: translatable('Include a Package…'),
  variables: translatable('Record Variables…'),
  instances: null,
  values: null,
};

/** Null for variables, about which the section "Wrong result?" asks. */
export function nextStepSection(step: NextStep | undefined, actions: StoryActions): Child {
  if (step === undefined || (step.kind === 'record' && step.detail === 'variables')) return null;
  const control =
    step.kind === 'history' ? historyDisclosure('next step', t('History'), step.location, actions) : nextStepButton(step, actions);
  if (control === null) return null;
  return section(
    t('What to try next'),
    null,
    step.reason === undefined ? null : element('p', {}, step.reason),
    element('div', { class: 'next-step' }, control),
  );
}

/** Null unless the step runs the program, which an exported page can't do. */
export function nextStepButton(step: NextStep | undefined, { editor }: StoryActions): HTMLElement | null {
  if (step === undefined || editor === null) return null;

  const offer = (title: string, run: () => void): HTMLElement =>
    button({ class: 'outlined', 'data-key': 'next step', title: step.reason ?? null }, run, title);
  if (step.kind === 'explore') return offer(t('Try Other Orders'), () => editor.run('findFailure'));
  if (step.kind === 'retry') return offer(t('Run Jobs Twice…'), () => editor.run('findFailure'));
  if (step.kind !== 'record') return null;
  const { detail } = step;
  const title = titles[detail];
  if (title === null) return null;
  const canSuggest = detail === 'profile' || detail === 'deep' || detail === 'variables';
  return offer(t(title), () => (canSuggest ? editor.recordMore(detail) : editor.run('recordMore')));
}
