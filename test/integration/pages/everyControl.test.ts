// Clicks each link and button of each view of an exported page, and expects an effect.

import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { storedPathOf } from '../../support/storedRuleTraces.ts';
import { createUiFixture, type UiFixture, waitForPaint } from '../../ui/support/openPage.ts';

let fixture: UiFixture;
beforeAll(async () => {
  fixture = await createUiFixture();
});
afterAll(() => fixture.stop());

/**
 * Runs in the page. Chooses a control that can be used and has no name in `clicked`. Similar controls, such as the links of a table, count as
 * one. Those that lead away from other controls come last: the tabs, the buttons of the header, and then those that switch the view.
 */
function chooseControl(clicked) {
  const textOf = (control) => (control.closest('td') === null ? (control.ariaLabel ?? control.textContent) : 'in a table');
  const nameOf = (control) =>
    `${control.className}: ${textOf(control)
      .replace(/(History of) .*/, '$1')
      .replace(/\d[\d.,]*(\s[µmn]?s)?/g, 'N')}`;
  const isChosen = (control) =>
    control.matches('[aria-selected=true], [aria-checked=true], header [aria-pressed=true], .shown-finding[aria-current=true] > .text');
  const isUsable = (control) =>
    control.checkVisibility({ visibilityProperty: true }) && !control.matches(':disabled, [aria-disabled=true]');
  const rankOf = (control) =>
    ['[role=tab], .details-tools *', 'header *', 'header .segments *'].findLastIndex((each) => control.matches(each));
  const popup = [...document.querySelectorAll('dialog, [role=menu], [popover]')].find((each) => each.checkVisibility());
  const controls = [...(popup ?? document).querySelectorAll('button, a[href], summary, [role=button], [role=tab], [role^=menuitem]')];
  const open = controls.filter((control) => isUsable(control) && !isChosen(control) && !clicked.includes(nameOf(control)));
  document.chosen = open.sort((a, b) => rankOf(a) - rankOf(b))[0];
  return document.chosen && { name: nameOf(document.chosen), isInPopup: popup !== undefined, isLast: open.length === 1 };
}

/** Runs in the page. A link to the selection or to the whole run has an effect only if the view is elsewhere. */
function zoomIn() {
  const canvas = [...document.querySelectorAll('.timeline canvas, .diagram canvas')].findLast((each) => each.checkVisibility());
  const { right, top } = canvas.getBoundingClientRect();
  const position = { clientX: right - 30, clientY: top + 50 };
  canvas.dispatchEvent(new WheelEvent('wheel', { ...position, deltaY: -300, ctrlKey: true, bubbles: true, cancelable: true }));
}

/** Runs in the page. Counts what leaves it, instead of letting it leave. */
function countOutputs() {
  document.outputs = 0;
  const count = async () => void document.outputs++;
  Object.assign(navigator.clipboard, { writeText: count, write: count });
  HTMLAnchorElement.prototype.click = count;
  HTMLInputElement.prototype.click = count;
}

/** Runs in the page. */
function describePage() {
  const canvases = [...document.querySelectorAll('canvas')].filter((canvas) => canvas.checkVisibility());
  const parts = [...document.body.children].filter((part) => !part.matches('script'));
  const scrolled = [...document.querySelectorAll('*')].reduce((sum, { scrollTop }) => sum + scrollTop, 0);
  return [
    document.outputs,
    scrolled,
    document.querySelectorAll(':popover-open').length,
    ...parts.map((part) => part.outerHTML),
    ...canvases.map((each) => each.toDataURL()),
  ].join();
}

async function hasEffect(page: Page): Promise<boolean> {
  const before = await page.evaluate(describePage);
  await page.evaluate(() => document.chosen.dispatchEvent(new MouseEvent('click', { bubbles: true, cancelable: true })));
  await waitForPaint(page);
  const isChanged = async () => (await page.evaluate(describePage)) !== before;
  if (await isChanged()) return true;
  // An export takes some time.
  return expect
    .poll(isChanged, { timeout: 20_000, interval: 500 })
    .toBe(true)
    .then(
      () => true,
      () => false,
    );
}

/** Undefined if there is none, also after the last dialog or menu has closed. */
async function nextControl(page: Page, clicked: ReadonlySet<string>) {
  await page.evaluate(zoomIn);
  await waitForPaint(page);
  const control = await page.evaluate(chooseControl, [...clicked]);
  if (control !== undefined) return control;
  // Unlike a real click, a dispatched one leaves the focus on the timeline, which would take the key.
  await page.evaluate(() => document.querySelector(':popover-open')?.querySelector('button')?.focus());
  await page.keyboard.press('Escape');
  await waitForPaint(page);
  return page.evaluate(chooseControl, [...clicked]);
}

it.each([
  ['requests and messages', 'test/fixtures/sample.ctrace', 40],
  ['a deadlock in steps', storedPathOf('deadlock/example.ts'), 15],
])('each control has an effect in a run with %s', { timeout: 600_000 }, async (_, trace, minControls) => {
  const { page, pageErrors } = await fixture.openTrace(trace);
  await page.evaluate(countOutputs);
  const clicked = new Set<string>();
  const withoutEffect: string[] = [];
  let opener = '';
  for (let control = await nextControl(page, clicked); control !== undefined; control = await nextControl(page, clicked)) {
    clicked.add(control.name);
    if (!(await hasEffect(page))) withoutEffect.push(control.name);
    // A click can close its dialog or menu, so its opener stays until each of its controls has had a turn.
    if (!control.isInPopup) opener = control.name;
    else if (!control.isLast) clicked.delete(opener);
  }
  expect(withoutEffect).toEqual([]);
  expect(pageErrors).toEqual([]);
  expect(clicked.size).toBeGreaterThan(minControls);
});
