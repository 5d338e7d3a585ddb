// What can be read of the steps in the panel of the editor, which has about 700 pixels for them.

import { expect, it } from 'vitest';
import { loadTrace } from '../../../../src/host/traces/loadTrace.ts';
import { textWidth } from '../../../../src/layout/diagram/shapes.ts';
import { newViewOptions } from '../../../../src/layout/rows.ts';
import { drawStepNumbers, drawSteps, pixelOf, unfoldedSteps } from '../../../../src/layout/steps/drawSteps.ts';
import { stepLabel } from '../../../../src/layout/steps/stepPicture.ts';
import { unknownAwaited } from '../../../../src/model/wire/records.ts';
import { replay } from '../../../../src/replay/replay.ts';
import { extentOf, legibleWindow } from '../../../../webview/state/stepWindows.ts';
import { segmentOf, site, testManifest } from '../../../support/recordStream.ts';
import { sourceOfTrace } from '../../../support/sourceOfTrace.ts';
import { storedPathOf } from '../../../support/storedRuleTraces.ts';
import { traceFromText } from '../../../support/traceFromText.ts';

const noFocus = { step: -1, messages: new Set() };

it.each([700, 450])('each bar that is in view at %i pixels holds all of its words, on two lines if need be', async (width) => {
  const source = sourceOfTrace(loadTrace(storedPathOf('deadlock/example.ts')).trace);
  const { rows, swimLanes } = await source.rows({ ...newViewOptions, axis: 'logical' });
  const { picture } = swimLanes;
  const range = extentOf(picture, legibleWindow(picture, width, { fromX: 0, toX: 0 }));
  const bars = rows.map(({ y, barTop, barHeight, hue }) => ({ top: y + barTop, height: barHeight, hue }));
  const frame = { ...range, width, height: 400, bars, measure: (text) => 0.9 * textWidth(text) };
  const steps = picture.steps.filter(({ toX }) => toX <= range.toX);
  const isInBar = ({ x, y }) =>
    steps.some(
      ({ row, fromX, toX }) =>
        x >= pixelOf(fromX, frame) && x < pixelOf(toX, frame) && y > bars[row].top && y < bars[row].top + bars[row].height,
    );
  const inBars = drawSteps({ ...picture, steps }, frame, noFocus).filter((shape) => shape.kind === 'text' && isInBar(shape));
  const wordsOf = (texts) => texts.flatMap((text) => text.split(' ')).sort();
  expect(wordsOf(inBars.map(({ text }) => text))).toEqual(wordsOf(steps.map(stepLabel)));
  expect(inBars.length).toBeGreaterThan(steps.length);
});

async function frameOf(program: string) {
  const { rows, swimLanes } = await sourceOfTrace(loadTrace(storedPathOf(program)).trace).rows({ ...newViewOptions, axis: 'logical' });
  const { picture } = swimLanes;
  const bars = rows.map(({ y, barTop, barHeight, hue }) => ({ top: y + barTop, height: barHeight, hue }));
  return { picture, frame: { fromX: 0, toX: picture.width, width: picture.width, height: 400, bars, measure: textWidth } };
}

it.each(['deadlock/example.ts', 'read-await-write/example.ts', 'data-race/example.ts'])(
  'no words of %s lie on another step, at any scale',
  async (program) => {
    const { picture, frame: whole } = await frameOf(program);
    for (const scale of [0.2, 0.4, 0.7, 1, 2]) {
      const frame = { ...whole, width: whole.width * scale };
      const texts = drawSteps(picture, frame, noFocus).filter(({ kind }) => kind === 'text');
      for (const { x, y, text } of texts) {
        const overlaps = (left, right) => x + 1 < right && x + textWidth(text) - 1 > left;
        const isOnRow = (row) => y > frame.bars[row].top && y < frame.bars[row].top + frame.bars[row].height;
        const covered = unfoldedSteps(picture).filter(({ row, fromX, toX }) => isOnRow(row) && overlaps(fromX * scale, toX * scale));
        expect(covered.filter((step) => !stepLabel(step).includes(text.replace(/…$/, ''))).map(stepLabel), `${text} at ${scale}`).toEqual(
          [],
        );
        expect(
          texts.filter((other) => Math.abs(other.y - y) < 10 && overlaps(other.x, other.x + textWidth(other.text))).length,
        ).toBeLessThan(2);
      }
    }
  },
);

it('the axis counts a step that is only partly in view', async () => {
  const { picture, frame } = await frameOf('read-await-write/example.ts');
  const textsUpTo = (toX) => drawStepNumbers(picture, { ...frame, toX }, 0).map(({ text }) => text);
  expect(textsUpTo(picture.steps.at(-1).toX - 10)).toContain('1 more →');
  expect(textsUpTo(picture.width).join()).not.toContain('more');
});

it('a step that computes for long says so, before what it does afterwards', async () => {
  const { picture } = await frameOf('event-loop-blocked/example.ts');
  expect(picture.steps.map(stepLabel)).toContainEqual(expect.stringMatching(/^runs for [\d.]+\sm?s/));
});

it('a run stays in logical time when its repetitions are unfolded, however wide it gets', async () => {
  const source = sourceOfTrace(
    traceFromText(`A: enter(f) ${'await(f) resume(f) '.repeat(200)}exit(f) exit`, { atNs: 4e6, code: 0, signal: null }),
  );
  const pictureOf = async (showsRepetitions) => (await source.rows({ ...newViewOptions, showsRepetitions })).swimLanes.picture;
  expect((await pictureOf(false))?.repetitions).toHaveLength(1);
  expect((await pictureOf(true))?.repetitions).toEqual([]);
});

it('top-level code has its line although a debugger has held it before its first statement', async () => {
  const topLevelCode = 1;
  const main = segmentOf({}, (records) => {
    records.sourceFile('/app/app.ts', [site('await', '', 14)]);
    records.sourceFile('/app/node_modules/loader/index.js', [site('async function', 'load', 1)]);
    records.enter(4, 2);
    records.exit(6, topLevelCode + 1);
    records.pauseStart(10);
    records.pauseEnd(20);
    records.suspend(30, topLevelCode, 1, unknownAwaited);
  });
  const { swimLanes } = await sourceOfTrace(replay(testManifest, [main])).rows(newViewOptions);
  expect(swimLanes.picture.steps.map(({ location }) => location?.line)).toEqual([14]);
});

it('the caption of a wait does not cover two lines of a step within that wait', () => {
  const step = { row: 0, fromX: 0, toX: 80, effects: ['readFile reads a file'] };
  const wait = { row: 0, fromX: 0, readyX: 90, toX: 90, target: 'await', duration: '5 ms' };
  const picture = { steps: [step], waits: [wait], arrows: [], heads: [], repetitions: [], cycle: [] };
  const frame = { fromX: 0, toX: 100, width: 110, height: 30, bars: [{ top: 2, height: 26, hue: 0 }], measure: textWidth };
  const shapes = drawSteps(picture, frame, { step: -1, messages: new Set() });
  expect(shapes.flatMap(({ text }) => text ?? [])).toEqual(['readFile', 'reads a file']);
});

async function drawExample(subjectOf = () => undefined, program = 'deadlock/example.ts') {
  const source = sourceOfTrace(loadTrace(storedPathOf(program)).trace);
  const subject = subjectOf((await source.runStory()).findings[0]);
  const { rows, swimLanes } = await source.rows({ ...newViewOptions, axis: 'logical', subject });
  const { picture } = swimLanes;
  const bars = rows.map(({ y, barTop, barHeight, hue }) => ({ top: y + barTop, height: barHeight, hue }));
  const frame = { fromX: 0, toX: picture.width, width: picture.width, height: 400, bars, measure: textWidth };
  return { picture, bars, shapes: drawSteps(picture, frame, noFocus) };
}

it('a step with an effect is filled, and one that only says how it ends is hollow', async () => {
  const { picture, bars, shapes } = await drawExample();
  const isHollow = ({ row, fromX, toX }) => {
    const [x, y] = [(fromX + toX) / 2, bars[row].top + 3];
    const isAt = (box) => box.kind === 'box' && x > box.x && x < box.x + box.width && y > box.y && y < box.y + box.height;
    return shapes.findLast(isAt).ink === 'background';
  };
  const hollownessOf = (words) => new Set(picture.steps.filter(({ effects }) => words.test(effects)).map(isHollow));
  expect([hollownessOf(/^(calls|awaits|returns)/), hollownessOf(/wants|gets/)]).toEqual([new Set([true]), new Set([false])]);
});

it('the cycle of a deadlock is drawn behind its lanes, with an arrow for each', async () => {
  const { picture, shapes } = await drawExample(({ subject }) => subject);
  const behind = shapes.filter(({ ink, x, points }) => ink === 'alarm' && (x ?? points[0]) >= picture.cycleX);
  expect(behind.map(({ kind, text }) => text?.split(' ')[0] ?? kind)).toEqual(['for', 'line', 'polygon', 'for', 'line', 'polygon']);
});

it.each([
  ['deadlock/example.ts', 'alarm'],
  ['read-await-write/checks.ts', 'warning'],
])('the outlines of the steps of %s have the color of its severity', async (program, expected) => {
  const { shapes } = await drawExample(({ subject }) => subject, program);
  const outlines = shapes.filter(({ kind, ink }) => kind === 'box' && ['alarm', 'warning'].includes(ink));
  expect(new Set(outlines.map(({ ink }) => ink))).toEqual(new Set([expected]));
});

it('a wait does not repeat the word of the step that awaits', async () => {
  const { picture, frame } = await frameOf('sequential-awaits/example.ts');
  const texts = drawSteps(picture, { ...frame, width: 4 * frame.width }, noFocus).filter(({ kind }) => kind === 'text');
  const textAfter = ({ x, y }) => texts.filter((other) => other.y === y && other.x > x).sort((a, b) => a.x - b.x)[0]?.text ?? '';
  const captions = texts.filter(({ text }) => text === 'awaits').map(textAfter);
  expect(captions).toContainEqual(expect.stringMatching(/^\w+\(\) /));
  expect(captions.filter((text) => text.startsWith('await '))).toEqual([]);
});
