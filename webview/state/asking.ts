// Asks where a value came from, keeps the answers as a way back, and brings their steps into view.

import { fitInterval } from '../../src/layout/timeWindow.ts';
import type { TimelineSource } from '../../src/protocol/timelineSource.ts';
import type { ValuePoint, WhyQuestion, WhyStep, WhyStory } from '../../src/protocol/values.ts';
import { t } from '../../src/text/translate.ts';
import { stripOf } from './causeTrail.ts';
import type { Navigation } from './navigation.ts';
import type { PrepareRows, RowControl } from './rowControl.ts';
import type { SelectControl } from './selecting.ts';
import { nothingSelected, type Store, shownAnswer, type ViewState } from './viewState.ts';

export interface Asking {
  ask(question: WhyQuestion): void;
  /** Returns to the answer, the selection or the run from which the last question was asked. */
  back(): void;
  /** Emphasizes a step of the last answer, by its position. */
  showStep(step: number, reveal: 'zoom' | 'no'): void;
  /** Keeps the lanes from going blank while an answer expands them. */
  prepareRowsWith(prepare: PrepareRows): void;
}

interface Dependencies {
  readonly store: Store<ViewState>;
  readonly source: TimelineSource;
  readonly navigation: Navigation;
  readonly rowControl: RowControl;
  readonly selecting: SelectControl;
  /** Runs its argument while the trace does not change. */
  readonly enqueue: (work: () => Promise<void>) => Promise<void>;
  readonly announcer: { showPending(text: string): () => void };
  readonly onError: (error: unknown) => void;
}

/** A step within one statement takes no time, and still needs its surroundings. */
const minSpanNs = 2e6;

export function createAsking(dependencies: Dependencies): Asking {
  const { store, source, navigation, selecting, enqueue, announcer, onError } = dependencies;
  const run = (work: () => Promise<void>): void => void enqueue(work).catch(onError);
  let latest: WhyQuestion | null = null;
  let prepareRows: PrepareRows | undefined;
  store.subscribe((now, before) => {
    if (now.answers.length > 0 && (now.rows !== before.rows || now.answers !== before.answers)) locateSteps(dependencies).catch(onError);
  });
  return {
    prepareRowsWith(prepare) {
      prepareRows = prepare;
    },
    ask(question) {
      const endPending = announcer.showPending(t('Finding where this value came from…'));
      run(async () => {
        latest = question;
        const { selection, window } = store.get();
        const answer = await source.why(question).finally(endPending);
        if (latest !== question || store.get().selection !== selection) return;
        const answers = [...store.get().answers, { question, answer, step: 0, askedFrom: { selection, window } }];
        store.update({ ...nothingSelected, range: null, highlightedAction: null, answers });
        await revealSteps(dependencies, answer.steps, prepareRows);
      });
    },
    back() {
      const { answers } = store.get();
      const { selection, window } = answers.at(-1)!.askedFrom;
      latest = null;
      store.update({ answers: answers.slice(0, -1) });
      navigation.goTo(window);
      if (store.get().rowOptions.subject?.calls) run(() => dependencies.rowControl.setSubject(null));
      if (selection !== null) run(() => selecting.select(selection, { reveal: 'no' }));
    },
    showStep(step, reveal) {
      const shown = shownAnswer(store.get());
      if (shown?.answer.steps[step] === undefined) return;
      store.update({ answers: store.get().answers.with(-1, { ...shown, step }) });
      if (reveal === 'zoom') run(() => revealSteps(dependencies, [shown.answer.steps[step]], prepareRows));
    },
  };
}

/** The row of its call, or else the strip of its thread; −1 if both are hidden. */
export function rowOfPoint({ rows, answerRows }: ViewState, point: ValuePoint): number {
  const row = answerRows.get(point.task) ?? -1;
  return row >= 0 && row < rows.length ? row : stripOf(rows, point);
}

function tasksOf(steps: readonly WhyStep[]): readonly number[] {
  return [...new Set(steps.flatMap(({ from, to }) => [from.task, to.task]))].filter((task) => task >= 0);
}

async function locateSteps({ store, source }: Dependencies): Promise<void> {
  const { answers, rows } = store.get();
  const tasks = tasksOf(answers.at(-1)?.answer.steps ?? []);
  const found = await Promise.all(tasks.map(async (index) => [index, (await source.locate({ kind: 'task', index })).row] as const));
  if (store.get().answers === answers && store.get().rows === rows) store.update({ answerRows: new Map(found) });
}

/** Shows the steps of the two calls. */
async function revealStory(dependencies: Dependencies, { calls: names, lines }: WhyStory): Promise<void> {
  const points = lines.map(({ at }) => at);
  const calls = names.map((name, call) => ({
    name,
    tasks: [...new Set(lines.filter((line) => line.call === call && line.at.task >= 0).map(({ at }) => at.task))],
  }));
  const [index] = calls.flatMap(({ tasks }) => tasks);
  const notes = lines
    .filter(({ at }) => at.task >= 0)
    .map(({ at: { task, atNs }, text, source }) => ({ task, atNs, text, location: source }));
  zoomTo(dependencies, points);
  await dependencies.rowControl.setSubject(index === undefined ? null : { kind: 'task', index, calls, notes });
}

async function revealSteps(dependencies: Dependencies, steps: readonly WhyStep[], prepare?: PrepareRows): Promise<void> {
  const { store, source, rowControl } = dependencies;
  if (steps.length === 0) return;
  if (steps[0].story !== null) return revealStory(dependencies, steps[0].story);
  zoomTo(
    dependencies,
    steps.flatMap(({ from, to }) => [from, to]),
  );
  const { answers, rowOptions } = store.get();
  if (rowOptions.subject) await rowControl.setSubject(null);
  if (rowOptions.hideUnmatched) await rowControl.setFilter({ hideUnmatched: false }, prepare);
  const positions = await Promise.all(tasksOf(steps).map((index) => source.locate({ kind: 'task', index })));
  // A later question may expand the same lanes, and toggling them twice would collapse them.
  if (store.get().answers !== answers) return;
  const collapsed = new Set(positions.flatMap(({ lanes }) => lanes));
  if (collapsed.size > 0) await rowControl.expand([...collapsed], prepare);
  await locateSteps(dependencies);
  // A panel below the lanes grows for an answer, and the lanes learn their new height only after this frame.
  requestAnimationFrame(() => requestAnimationFrame(() => store.get().answers === answers && scrollToSteps(dependencies, steps)));
}

function scrollToSteps({ store, navigation }: Dependencies, steps: readonly WhyStep[]): void {
  // The first step is the most telling, so it wins if not all fit.
  const rows = steps.flatMap(({ from, to }) => [from, to]).map((point) => rowOfPoint(store.get(), point));
  for (const row of rows.reverse()) if (row >= 0) navigation.scrollToRow(row);
}

function zoomTo({ navigation }: Dependencies, points: readonly ValuePoint[]): void {
  const times = points.map(({ atNs }) => atNs);
  const [fromNs, toNs] = [Math.min(...times), Math.max(...times)];
  const marginNs = Math.max(0, minSpanNs - (toNs - fromNs)) / 2;
  // The source of a live trace can be ahead of the view.
  if (toNs > navigation.bounds.toNs) navigation.setDuration(toNs, null);
  navigation.goTo(fitInterval({ fromNs: fromNs - marginNs, toNs: toNs + marginNs }, navigation.bounds));
}
