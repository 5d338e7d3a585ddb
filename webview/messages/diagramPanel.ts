// The panel of the Messages view: the run or the selected event, and the names of the messages.

import type { DiagramName } from '../../src/layout/diagram/diagram.ts';
import { shortLocation } from '../../src/model/trace/sourceLocation.ts';
import type { DiagramFocus } from '../../src/protocol/diagramFocus.ts';
import type { RunStory } from '../../src/protocol/runStory.ts';
import type { Overview } from '../../src/protocol/timelineSource.ts';
import { formatCount, formatInstant } from '../../src/text/format.ts';
import { t, translateCount } from '../../src/text/translate.ts';
import { button, type Child, element } from '../dom/element.ts';
import { pageHeading, section } from '../dom/sections.ts';
import { excerptText } from '../panels/header/status.ts';
import { sourceLink } from '../panels/phrases.ts';
import { findingList } from '../panels/run/findingList.ts';
import { meanwhileSection } from '../panels/run/meanwhileSection.ts';
import type { StoryActions } from '../panels/run/storyActions.ts';
import { cssHue } from '../theme/theme.ts';
import type { DiagramControl, DiagramState } from './diagramControl.ts';
import { maxColumnLength, splitFields } from './stateColumns.ts';
import { changeSection, offerSection } from './stateSections.ts';
import { withWholeOptions } from './wholeOptions.ts';

type LoadedDiagram = NonNullable<DiagramState['diagram']>;

export function diagramPage(
  { diagram, focus }: DiagramState,
  control: DiagramControl,
  story: RunStory | null,
  actions: StoryActions,
  overview: Overview,
): readonly Child[] {
  if (diagram === null) return [];
  if (diagram.isPartial) return [pageHeading('…', t('Loading the rest of the trace…'))];
  const notes = [
    ...(overview.excerpt === null ? [] : [excerptText(overview.excerpt, overview.ended !== null)]),
    ...(diagram.omittedNodes > 0 ? [t('{0} more nodes are not shown.', formatCount(diagram.omittedNodes))] : []),
    ...(diagram.silentNodes > 0 ? [t('Nodes without any message: {0}.', formatCount(diagram.silentNodes))] : []),
    ...(diagram.unreadStacks > 0
      ? [
          t(
            'Messages that were sent too fast to get a name: {0}. Names come from stack traces, and each thread captures only a limited number of them per second.',
            formatCount(diagram.unreadStacks),
          ),
        ]
      : []),
    ...(story?.missing ?? []),
  ];
  const isMain = overview.isAboutMessages === true;
  const [heading, ...details] = focus === null ? runSections(diagram, story, actions, isMain) : focusSections(diagram, focus, actions);
  return [
    heading,
    ...(diagram.violations.length > 0
      ? [invariantSection(diagram, control), ...details]
      : [...details, invariantSection(diagram, control)]),
    changeSection(diagram, control),
    milestoneSection(diagram, control),
    focus === null ? offerSection(diagram, actions) : null,
    ...notes.map((note) => element('p', { class: 'dim' }, note)),
  ];
}

export function countShownMessages(names: readonly DiagramName[]): number {
  return names.reduce((sum, each) => sum + (each.isHidden ? 0 : each.count), 0);
}

/**
 * A violation is told in the section of the invariants alone.
 * @param isMain - whether the run is about its messages, and so is the headline of its story
 */
function runSections(
  { nodes, names, violations, simulation }: LoadedDiagram,
  story: RunStory | null,
  actions: StoryActions,
  isMain: boolean,
): readonly Child[] {
  if (nodes.length === 0)
    return [
      pageHeading(t('No messages between nodes'), t('Threads, processes and annotated nodes appear here when they send messages.')),
      element(
        'p',
        { class: 'dim' },
        ...withWholeOptions(
          t(
            'To choose the class of the nodes yourself, use --instances NAME, or right-click it in VS Code and choose Show Instances as Nodes.',
          ),
        ),
      ),
      element('p', { class: 'dim' }, t('If your nodes are plain data that functions take and return, add annotations to show them.')),
    ];
  const count = countShownMessages(names);
  const lost = names.reduce((sum, each) => sum + (each.isHidden ? 0 : each.lost), 0);
  const lead = t('{0} among {1}', translateCount(count, 'message', 'messages'), translateCount(nodes.length, 'node', 'nodes'));
  const summary = lost === 0 ? lead : t('{0}, {1} not delivered', lead, formatCount(lost));
  const findings = story?.findings.filter(({ rule }) => rule !== 'invariant-violated') ?? [];
  // A selection leads back to the timeline.
  const showCalls: StoryActions['showCalls'] = (subject) =>
    actions.showCalls(subject, () => actions.select({ kind: 'task', index: subject.calls![0].tasks[0] }));
  const others = story && { ...story, findings, findingCount: story.findingCount - (story.findings.length - findings.length) };
  return [
    pageHeading(
      isMain && (violations.length === 0 || simulation !== undefined) ? (story?.headline ?? '…') : summary,
      t('Select an event to see its vector clock, and what each node knew.'),
    ),
    others === null || others.findingCount === 0 ? null : section(t('Findings'), null, ...findingList(others, actions)),
    meanwhileSection(story?.meanwhile, { ...actions, showCalls }),
  ];
}

function focusSections(diagram: LoadedDiagram, focus: DiagramFocus, { reveal }: StoryActions): readonly Child[] {
  const { title, source, timeNs, sentences, counts, states } = focus;
  const time = diagram.hasOwnTime ? t('at {0} on the clock of the program', formatInstant(timeNs)) : t('at {0}', formatInstant(timeNs));
  const tables = splitFields(diagram.nodes, states.fields, states.rows).map((fields, at) => stateTable(diagram, focus, fields, at === 0));
  const count = (kind: string, text: string): HTMLElement => element('span', { class: kind }, text);
  return [
    pageHeading(title, source && sourceLink(source, reveal, shortLocation(source)), source && ' · ', time),
    sentences.length === 0 ? null : element('p', { class: 'sentences' }, sentences.join(' ')),
    section(
      focus.isWiderCut
        ? t('Vector clock, and the states at the cut of the violation')
        : states.fields.length > 0
          ? t('Vector clock, and the last known state of each node')
          : t('Vector clock'),
      null,
      element('div', { class: 'cut-table' }, ...tables),
      element(
        'p',
        { class: 'order-counts' },
        count('before', t('{0} before', formatCount(counts.before))),
        count('concurrent', t('{0} concurrent', formatCount(counts.concurrent))),
        count('after', t('{0} after', formatCount(counts.after))),
        counts.unknown === undefined ? null : count('unknown', t('order unknown: {0}', formatCount(counts.unknown))),
      ),
      focus.clockNotes.length === 0 ? null : element('p', { class: 'dim' }, focus.clockNotes.join(' ')),
    ),
  ];
}

/** `fields`: indexes into those of the states. */
function stateTable({ nodes }: LoadedDiagram, focus: DiagramFocus, fields: readonly number[], hasClock: boolean): HTMLElement {
  const { clock, states, row: own } = focus;
  const wrapping = (text: string): string | null => (text.length > maxColumnLength ? 'long' : null);
  const cell = (text: string, attributes = {}): HTMLElement => element('td', { class: wrapping(text), ...attributes }, text);
  const rows = nodes.map((name, row) => {
    const state = states.rows[row];
    const cells =
      typeof state !== 'string'
        ? fields.map((field) => cell(state[field]))
        : fields.length > 0
          ? [cell(state, { colspan: fields.length, class: 'dim' })]
          : [];
    const header = element('th', { scope: 'row', title: name }, name);
    return element('tr', { class: row === own ? 'own' : null }, header, hasClock ? cell(formatCount(clock[row])) : null, ...cells);
  });
  const titles = [t('Node'), ...(hasClock ? [t('Clock')] : []), ...fields.map((field) => states.fields[field])];
  const head = element('tr', {}, ...titles.map((text) => element('th', { scope: 'col', class: wrapping(text) }, text)));
  return element('table', {}, element('thead', {}, head), element('tbody', {}, ...rows));
}

function invariantSection({ invariants }: LoadedDiagram, control: DiagramControl): Child {
  const lines = invariants.map(({ text, isViolated, items }) =>
    element(
      'p',
      {},
      isViolated ? button({ class: 'link violated', 'data-key': text }, () => void control.select({ kind: 'items', items }), text) : text,
    ),
  );
  return lines.length === 0 ? null : section(t('Invariants'), null, ...lines);
}

function milestoneSection({ milestones }: LoadedDiagram, control: DiagramControl): Child {
  const item = ({ point, text }: LoadedDiagram['milestones'][number], at: number): HTMLElement =>
    element(
      'li',
      {},
      button({ class: 'link', 'data-key': `milestone ${at}` }, () => void control.select({ kind: 'point', point, move: 'stay' }), text),
    );
  return milestones.length === 0
    ? null
    : section(t('Marks and faults'), null, element('ol', { class: 'milestones' }, ...milestones.map(item)));
}

export function nameSection(control: DiagramControl): Child {
  const names = control.store.get().diagram?.names ?? [];
  const item = ({ key, text, count, lost, hue, isReply, isHidden }: DiagramName): HTMLElement => {
    const box = element('input', { type: 'checkbox', checked: !isHidden, 'data-key': `name ${key}` });
    box.addEventListener('change', () => void control.toggleName(key));
    const sample = element('span', { class: isReply ? 'sample reply' : 'sample' });
    sample.style.borderColor = cssHue(hue);
    const notDelivered = t('{0} not delivered', formatCount(lost));
    const losses =
      lost === 0
        ? null
        : element('span', { class: 'lost', role: 'img', title: notDelivered, 'aria-label': notDelivered }, `✕ ${formatCount(lost)}`);
    return element(
      'li',
      {},
      element(
        'label',
        {},
        box,
        sample,
        element('span', { class: 'name' }, text || t('without a name')),
        ' ',
        losses,
        losses && ' / ',
        formatCount(count),
      ),
    );
  };
  const used = names
    .filter(({ count }) => count > 0)
    .sort((a, b) => a.rank - b.rank || Number(a.isReply) - Number(b.isReply) || b.count - a.count);
  return used.length === 0 ? null : section(t('Show or hide by name'), null, element('ul', { class: 'message-names' }, ...used.map(item)));
}
