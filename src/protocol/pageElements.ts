// The elements that hold the data of an exported page.

export const traceStartTag = '<script type="application/octet-stream" id="trace">';

/** The view with which the page opens. It can be appended to a finished file: browsers add what follows `</html>` to the body. */
export function viewElement(json: string): string {
  return `<script type="application/json" id="view">${json.replaceAll('<', '\\u003c')}</script>\n`;
}

/** Makes the page open at the two events whose order decides an exploration. It can be appended too. */
export const orderElement = '<template id="order"></template>\n';
