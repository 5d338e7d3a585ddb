// Answers the requests of one timeline view.

import { historiesAtLine } from '../analysis/left/describeHistory.ts';
import { keepRows } from '../layout/rows/keepRows.ts';
import type { RowLayout, RowOptions } from '../layout/rows.ts';
import { defaultRowOptions, layoutRows } from '../layout/rows.ts';
import { layoutTile } from '../layout/tile.ts';
import { readRun } from '../model/stored/recordedRun.ts';
import { divideRun, excerptOf, maxLoadedRecords } from '../model/trace/excerpt.ts';
import type { ComparisonWithFile } from '../protocol/comparison.ts';
import type { Area } from '../protocol/statistics.ts';
import type { Selection, TimelineSource } from '../protocol/timelineSource.ts';
import { replay } from '../replay/replay.ts';
import { describeComparison } from '../report/comparison.ts';
import { locateInRows } from './activities/locateInActivities.ts';
import { bookmarkOf, bookmarkRows, findBookmark, findRows } from './bookmarks.ts';
import { breakpointOffers } from './breakpointOffers.ts';
import { causesOf } from './causes/causesOf.ts';
import { orderOfPair } from './causes/orderOfPair.ts';
import { outlineOf } from './causes/outline.ts';
import { checkSelection } from './checkSelection.ts';
import { asyncStackOf, findTask, findThread, latestStepOf } from './debugTasks.ts';
import { describe } from './detail/describe.ts';
import { createDiagramSource } from './diagram/diagramSource.ts';
import { findBySource } from './findBySource.ts';
import type { Findings } from './findings.ts';
import { firstTileOf } from './firstAnswers.ts';
import { minimapOf } from './minimap.ts';
import { neighborOf } from './neighbor.ts';
import type { OpenTrace } from './openTrace.ts';
import { overviewOf, rowListOf } from './overview.ts';
import { activityOfItem } from './own/activityOfItem.ts';
import { decidingOrderOf } from './own/decidingOrder.ts';
import { layoutOwnLanes, layoutSwimLanes } from './own/ownLanes.ts';
import { hasPicture, subjectOfFinding } from './own/subjectOfFinding.ts';
import { leftListOf } from './run/leftList.ts';
import { summarizeArea } from './statistics/areaSummary.ts';
import { summarizeLane } from './statistics/laneSummary.ts';
import { createProfileSource } from './statistics/profileSource.ts';
import { statisticsScopeOf, wholeScope } from './statistics/scope.ts';
import { siteTimings } from './statistics/siteTimings.ts';
import { statisticsOf } from './statistics/statisticsOf.ts';
import { createSteppingSource } from './stepping/steppingSource.ts';
import { ActivityTable } from './table/activityTable.ts';
import type { AnalysisPart, TraceAnalysis } from './traceAnalysis.ts';
import { answerWhy } from './values/answerWhy.ts';
import { callValuesOf } from './values/callValues.ts';
import { symptomsOf } from './values/symptoms.ts';

/** Where a source gets findings and the story. */
export interface Analyst {
  /** Resolves when `part` of the result is complete, or may be computed at once. */
  analyze(part: AnalysisPart): Promise<TraceAnalysis>;
  /** The findings for the details of an item; null if there are none yet. */
  known(): Findings | null;
}

/** @param current - returns the trace to answer from. The view's row list stays as it is while the trace grows. */
export function createTimelineSource(
  current: () => OpenTrace,
  analyst: Analyst = { analyze: async () => current().analysis, known: () => current().analysis.findings },
): TimelineSource {
  let shown: { readonly numbering: string; readonly layout: RowLayout; readonly isGrowing: boolean } | undefined;
  let generation = 0;
  const table = new ActivityTable();
  const showRows = (options: RowOptions): RowLayout => {
    const { numbering, isGrowing = false } = current().origin;
    const same = shown?.numbering === numbering ? shown : undefined;
    const earlier = same?.isGrowing && !isGrowing ? withoutHysteresis(same.layout) : same?.layout;
    const layout =
      layoutOwnLanes(current().index, options, earlier) ??
      layoutSwimLanes(current().index, current().origin, options, earlier) ??
      filterRows(current(), layoutRows(current().index, options, earlier));
    shown = { numbering, layout, isGrowing };
    return shown.layout;
  };
  const layout = (): RowLayout => (shown?.numbering === current().origin.numbering ? shown.layout : showRows(defaultRowOptions));
  const checked = (selection: Selection): Selection => checkSelection(current().index.trace, selection);
  const matches = () =>
    shown?.layout.options.filter && shown.layout.options.subject === undefined
      ? current().search(shown.layout.options.filter).highlights(current().index, shown.layout)
      : undefined;
  const scope = (area: Area | null) =>
    area === null ? wholeScope(current().index.trace) : statisticsScopeOf(current().index.trace, layout(), area);
  // All methods are async, so that errors reject the promise and are never thrown synchronously.
  return {
    ...createSteppingSource(current),
    ...createDiagramSource(current),
    ...createProfileSource(current, scope),
    whenComplete: async () => false,
    load: async () => null,
    overview: async () => overviewOf(current().index.trace, current().origin),
    rows: async (options) => rowListOf(current().origin, showRows(options), ++generation),
    tile: async (request) => layoutTile(current().index, layout(), request, matches()),
    firstTile: async () => firstTileOf(current().index, current().origin, layout()),
    minimap: async (columns) => minimapOf(current().index, columns),
    detail: async (selection) => describe(current(), checked(selection), analyst.known()),
    causes: async (selection) => causesOf(current(), checked(selection)),
    order: async (a, b) => orderOfPair(current(), checked(a), checked(b)),
    outline: async (parent, fromNs, skipped) => outlineOf(current().index, parent && checked(parent), fromNs, skipped),
    locate: async (selection) => locateInRows(current().index, layout(), checked(selection)),
    neighbor: async (selection, direction) => neighborOf(current().index, checked(selection), direction),
    siteTimings: async () => siteTimings(current().index.trace),
    search: async (query, limit) => current().search(query).list(current().index, limit),
    activities: async (query, first, count) => table.page(current().index, query, first, count),
    activityOf: async (selection) => activityOfItem(current().index, checked(selection)),
    decidingOrder: async () => decidingOrderOf(current().index.trace),
    bookmark: async (selection) => bookmarkOf(current().index.trace, checked(selection)),
    findBookmark: async (bookmark) => findBookmark(current().index.trace, bookmark),
    bookmarkRows: async (options) => bookmarkRows(current().index.trace, options),
    findRows: async (bookmark) => findRows(current().index.trace, bookmark),
    compare: async (bytes) => compareWithFile(current(), bytes),
    findTask: async (position) => findTask(current().index.trace, position),
    findThread: async (address) => findThread(current().index.trace, address),
    asyncStack: async (selection) => asyncStackOf(current().index.trace, checked(selection)),
    findings: async () => (await analyst.analyze('findings')).findings.list(),
    async findingSubject(id) {
      const { findings } = await analyst.analyze('findings');
      const finding = findings.list().find((each) => each.id === id);
      const { trace } = current().index;
      return finding !== undefined && hasPicture(trace, finding) ? subjectOfFinding(trace, finding) : null;
    },
    runStory: async () => (await analyst.analyze('story')).story.ofRun,
    storedStory: async () => null,
    earlyStory: async () => null,
    leftAt: async (atNs) => leftListOf(current().index.trace, atNs),
    histories: async (file, line) => historiesAtLine(current().index.trace, (at) => at.line === line && at.file === file),
    callValues: async (subject) => callValuesOf(current(), subject),
    why: async (question) => answerWhy(current(), question, analyst.known()?.list() ?? []),
    symptoms: async () => symptomsOf(current().index),
    findBySource: async (range, limit) => findBySource(current().index.trace, range, limit),
    latestStep: async (selection) => latestStepOf(current().index.trace, checked(selection)),
    breakpoints: async (selection) => breakpointOffers(current().index, checked(selection)),
    laneSummary: async (lane) => summarizeLane(current().index, current().laneTimes, lane),
    async areaSummary(area) {
      const { story } = await analyst.analyze('story');
      return summarizeArea(current().index, story, scope(area));
    },
    statistics: async (area) => statisticsOf(current().index, scope(area)),
  };
}

/** At the end of a live run, the functions are chosen and nested as for its file. What is collapsed stays so. */
function withoutHysteresis(layout: RowLayout): RowLayout {
  return { ...layout, choices: { ...layout.choices, callers: new Int32Array(), chosen: new Set() } };
}

function filterRows(open: OpenTrace, layout: RowLayout): RowLayout {
  const { options } = layout;
  return options.hideUnmatched && options.filter !== '' ? keepRows(layout, open.search(options.filter).lanes(open.index)) : layout;
}

/**
 * Compares an open trace with another trace file, for a page without an editor.
 * Of a long run in the file, loads only the first part. @throws TraceFormatError if no part of the file is readable
 */
function compareWithFile({ index, origin }: OpenTrace, bytes: ArrayBuffer): ComparisonWithFile {
  const run = readRun(new Uint8Array(bytes));
  const { manifest, threads } = excerptOf(run, divideRun(run, maxLoadedRecords / 2)[0]);
  const open = { trace: index.trace, damage: origin.damage };
  const other = { trace: replay(manifest, threads), damage: run.damage };
  const isOpenEarlier = open.trace.header.startedAt <= other.trace.header.startedAt;
  const report = describeComparison(isOpenEarlier ? { A: open, B: other } : { A: other, B: open });
  return { ...report, openRun: isOpenEarlier ? 'A' : 'B' };
}
