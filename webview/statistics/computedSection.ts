// The section "Computed" of the run, an area or the selection: the functions in the CPU samples, or the offer to take some.

import type { ComputedSummary, ProfileSubject } from '../../src/protocol/profile.ts';
import { t } from '../../src/text/translate.ts';
import { button, type Child, element } from '../dom/element.ts';
import { section } from '../dom/sections.ts';
import { createLoadedPart, type LoadedPart, type SummaryContext } from './loadedPart.ts';
import { rankingSection } from './summaryParts.ts';

export function createComputedSection(context: SummaryContext): LoadedPart<ProfileSubject> {
  return createLoadedPart(
    context,
    (subject: ProfileSubject) => context.source.computed(subject),
    (summary, subject) =>
      summary === null ? [] : [summary.kind === 'offer' ? offerSection(context) : samplesSection(context, summary, subject)],
  );
}

function samplesSection(
  { source, host, links, onError }: SummaryContext,
  { ranking, caveat }: ComputedSummary & { readonly kind: 'samples' },
  subject: ProfileSubject,
): Child {
  const open = (): void => void source.cpuProfile(subject).then(host.openCpuProfile).catch(onError);
  const label = host.editor === null ? t('Download as .cpuprofile') : t('Open as CPU profile');
  const created = rankingSection(ranking, links);
  if (caveat !== null) created?.append(element('p', {}, caveat));
  created?.append(button({ class: 'link', 'data-key': 'cpu profile' }, open, label));
  return created;
}

function offerSection({ host: { editor } }: SummaryContext): Child {
  const text = t('This run mostly uses the CPU. Record it with --profile to see in which functions.');
  const again = editor && button({ class: 'link', 'data-key': 'profile' }, () => editor.recordMore('profile'), t('Record More…'));
  return section(t('CPU time by function'), null, element('p', {}, text, again && ' ', again));
}
