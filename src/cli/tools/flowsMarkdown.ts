// The tool `flows`: the list of flows, or the trees of those that match.

import type { Trace } from '../../model/trace/trace.ts';
import { findFlows } from '../flows/flowReport.ts';
import { describeNoFlows, flowList, flowTree } from '../flows/flowText.ts';
import { joinBlocks, markdownSection, markdownText, visible } from '../output/markdownText.ts';
import { fitList, shorten } from '../output/tokenBudget.ts';
import type { TextStyle } from '../terminal/style.ts';
import { showPath } from '../terminal/style.ts';

const maxTrees = 3;
const maxParts = 100;
const maxTokensPerBlock = 3000;
const maxLineTokens = 400;

const plain = (text: string): string => text;
const style: TextStyle = { colors: { heading: plain, dim: plain, good: plain, bad: plain }, width: Number.POSITIVE_INFINITY, showPath };

export function flowsMarkdown(trace: Trace, match: string | undefined): string {
  const flows = findFlows(trace, match);
  if (flows.length === 0) return markdownText(describeNoFlows(trace, match), maxLineTokens);
  const shown = flows.slice(0, match === undefined ? 1 : maxTrees);
  return joinBlocks(
    flows.length > shown.length
      ? markdownSection('Flows, the failed, open and slowest first', codeBlock(flowList(trace, flows, style)))
      : '',
    ...shown.map((span) => codeBlock(flowTree(trace, span, style, match, maxParts))),
    flows.length > shown.length ? 'For the tree of another flow, pass a line that it printed as "match".' : '',
  );
}

function codeBlock(lines: readonly string[]): string {
  const safe = (line: string): string => shorten(line, maxLineTokens, (part) => visible(part).replaceAll('`', '\ufffd'));
  return `\`\`\`text\n${fitList(lines, maxTokensPerBlock, safe)}\n\`\`\``;
}
