// The section "What to try next" of the run: one button that fits its evidence.

import type { Detail, NextStep } from '../../../src/protocol/nextStep.ts';
import { t, translatable } from '../../../src/text/translate.ts';
import { button, type Child, element } from '../../dom/element.ts';
import { section } from '../../dom/sections.ts';
import { historyDisclosure } from './leftList.ts';
import type { StoryActions } from './storyActions.ts';

/** Null if another section has that button: "Wrong result?" for variables, and the Messages view for a cluster. */
const titles: Readonly<Record<Detail, string | null>> = {
  profile: translatable('Record CPU Samples…'),
  deep: translatable('Record Inside Packages…'),
  include: translatable('Include a Package…'),
  instances: null,
  values: null,
  variables: null,
};

export function nextStepSection(step: NextStep | undefined, actions: StoryActions): Child {
  const control = step === undefined ? null : controlOf(step, actions);
  if (control === null) return null;
  return section(t('What to try next'), null, step?.reason === undefined ? null : element('p', {}, step.reason), control);
}

/** An exported page can run nothing. The section "Wrong result?" asks about values. */
function controlOf(step: NextStep, actions: StoryActions): Child {
  if (step.kind === 'history') return historyDisclosure('next step', t('History'), step.location, actions);
  const { editor } = actions;
  if (editor === null) return null;

  const offer = (title: string, run: () => void): Child =>
    element('p', {}, button({ class: 'outlined', 'data-key': 'next step' }, run, title));
  if (step.kind === 'explore') return offer(t('Try Other Orders'), () => editor.run('findFailure'));
  if (step.kind === 'retry') return offer(t('Run Jobs Twice…'), () => editor.run('findFailure'));
  if (step.kind !== 'record') return null;
  const { detail } = step;
  const title = titles[detail];
  if (title === null) return null;
  return offer(t(title), () => (detail === 'profile' || detail === 'deep' ? editor.recordMore(detail) : editor.run('recordMore')));
}
