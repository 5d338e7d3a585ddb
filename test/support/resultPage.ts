// Renders paragraphs as the editor's view of a result does.

import { type ResultContent, resultPage } from '../../src/extension/explore/resultPage.ts';
import type { Paragraph } from '../../src/report/reportLines.ts';

export function renderResult(paragraphs: readonly Paragraph[], content: Partial<ResultContent> = {}): string {
  return resultPage('<b>name', { paragraphs, actions: [], linksIn: () => [], ...content }, 'en', () => 'link');
}
