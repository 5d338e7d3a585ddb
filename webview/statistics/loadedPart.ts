// A part of the panel whose data is requested when its subject changes, and again from time to time while the trace grows.

import { updatePage } from '../dom/disclosure.ts';
import { type Child, element } from '../dom/element.ts';
import type { ViewContext } from '../panels/viewContext.ts';
import { createPacedLoader } from '../state/pacedLoader.ts';
import type { CurrentTheme } from '../theme/currentTheme.ts';
import { paintHistograms } from './histogram.ts';

export interface SummaryContext extends ViewContext {
  readonly theme: CurrentTheme;
}

export interface LoadedPart<Subject> {
  readonly element: HTMLElement;
  /** Empties the part until the new content is there. A part with its own title keeps its content meanwhile, marked as busy. */
  show(subject: Subject | null): void;
  /** Call it after each change of the trace. `live`: more changes may follow. */
  refresh(live: boolean): void;
}

/** Sends one request at a time, so that a drag doesn't queue them up. */
export function createLoadedPart<Subject, Data>(
  { theme, onError }: SummaryContext,
  load: (subject: Subject) => Promise<Data>,
  render: (data: Data, subject: Subject) => readonly Child[],
  { hasTitle = false }: { readonly hasTitle?: boolean } = {},
): LoadedPart<Subject> {
  const part = element('div', { class: 'loaded-part' });
  let current: Subject | null = null;
  let shown = '';
  const request = async (subject = current) => (subject === null ? null : { subject, data: await load(subject) });
  const onLoad = (answer: Awaited<ReturnType<typeof request>>): void => {
    if (answer === null || answer.subject !== current || JSON.stringify(answer) === shown) return;
    shown = JSON.stringify(answer);
    part.ariaBusy = 'false';
    updatePage(part, ...render(answer.data, answer.subject));
    paintHistograms(part, theme.colors).catch(onError);
  };
  const reload = createPacedLoader(request, onLoad, (error) => {
    // The content is still that of the previous subject.
    if (shown === '') part.replaceChildren();
    onError(error);
  });
  const show = (subject: Subject | null): void => {
    if (subject === current) return;
    current = subject;
    shown = '';
    part.ariaBusy = String(subject !== null);
    if (subject === null || !hasTitle) part.replaceChildren();
    if (subject !== null) reload(false);
  };
  return { element: part, show, refresh: (live) => current !== null && reload(live && part.ariaBusy !== 'true') };
}
