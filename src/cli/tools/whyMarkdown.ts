// The tool `why`: where a value has come from.

import { UsageError } from '../../host/options/usageError.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { furtherFinding, limitText, reportError, reportWhy, type WhyReport, type WhyRequest } from '../check/whyReport.ts';
import { joinBlocks, markdownPlace, markdownSection, markdownText } from '../output/markdownText.ts';
import { fitList } from '../output/tokenBudget.ts';

const maxTokens = { steps: 4000, values: 500, text: 280 };

/** @throws UsageError if the trace has no values for the request */
export function whyMarkdown(trace: Trace, request: WhyRequest): string {
  const error = reportError(trace, request);
  const ofError = error === undefined ? '' : [error, ...error.related].map(itemOf).join('\n  ');
  if (!trace.header.hasVariables && ofError !== '') return joinBlocks(ofError, 'For its values, call record with "variables": true.');
  if (!trace.header.hasVariables) throw new UsageError('the trace has no values; call record with "variables": true');
  if ((request.target ?? request.value ?? request.output) === undefined) throw new UsageError('expected target, value or output');
  const { title, limit, story, values, origins, hasMore } = reportWhy(trace, request);
  const finding = story && furtherFinding({ story, origins });
  const choices = fitList(values, maxTokens.values, ({ id, name, value }) => `- ${markdownText(name || value, maxTokens.text)} (${id})`);
  return joinBlocks(
    ofError,
    markdownText(title, maxTokens.text),
    limit === undefined ? '' : markdownText(limitText(limit), maxTokens.text),
    finding === undefined ? '' : markdownText(`Also a finding: ${finding}`, maxTokens.text),
    fitList(origins, maxTokens.steps, (step) => [step, ...step.related].map(itemOf).join('\n  ')) || 'No earlier origin is recorded.',
    values.length > 1 ? markdownSection('Values to follow', choices) : '',
    hasMore ? 'There are more origins. Pass the id of one as target.' : '',
  );
}

function itemOf({ id, message, place }: WhyReport['origins'][number]['related'][number]): string {
  return `- ${markdownText(message, maxTokens.text)}${markdownPlace(place)}${id === undefined ? '' : ` (${id})`}`;
}
