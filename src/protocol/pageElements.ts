// The elements that hold the data of an exported page.

import type { ViewHeight } from '../layout/rows/rowLayout.ts';
import type { PassingOrder } from './passingOrder.ts';

export const traceStartTag = '<script type="application/octet-stream" id="trace">';

/** The view with which the page opens. It can be appended to a finished file: browsers add what follows `</html>` to the body. */
export function viewElement(json: string): string {
  return jsonElement('id="view"', json);
}

/** The `FirstAnswers` for one height of the window. They precede the script of the page. */
export function firstAnswersElement(height: ViewHeight, json: string): string {
  return jsonElement(`data-first-answers="${height}"`, json);
}

/** The `RunStory` of the trace, as the page would compute it. */
export function storyElement(json: string): string {
  return jsonElement('id="story"', json);
}

/** No text in the JSON can end the element. */
function jsonElement(attribute: string, json: string): string {
  return `<script type="application/json" ${attribute}>${json.replaceAll('<', '\\u003c')}</script>\n`;
}

/** Makes the page open at the two events whose order decides an exploration. It can be appended too. */
export function orderElement(passing: PassingOrder | null): string {
  return jsonElement('id="order"', JSON.stringify(passing));
}
