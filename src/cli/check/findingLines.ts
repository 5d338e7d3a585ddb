// Formats findings for a terminal: severity and sentence, the source location, and the suggestion.

import { type Severity, withoutRepeatedSuggestions } from '../../analysis/findings/finding.ts';
import type { Colors } from '../terminal/colors.ts';
import { printable } from '../terminal/printable.ts';
import { formatLocation, indent, indented, type TextStyle, wrap } from '../terminal/style.ts';
import type { ReportedFinding } from './checkReport.ts';
import { cycleLines, isShownInCycle } from './cycleText.ts';

const severityColors: Readonly<Record<Severity, keyof Colors>> = { error: 'bad', warning: 'heading', information: 'dim' };

/** One entry per finding, each with one or more lines. The first message is the headline of the run. */
export function findingLines(findings: readonly ReportedFinding[], style: TextStyle): readonly (readonly string[])[] {
  const { colors, width } = style;
  return withoutRepeatedSuggestions(findings).map(
    ({ rule, severity, message, place, machines, suggestion, related, cycle = [] }, index) => {
      const [first, ...more] = wrap(`${severity}: ${oneLine(message)}`, width);
      const emphasize = (text: string): string => (index === 0 ? colors.heading(text) : text);
      const at = place === null ? '' : `at ${formatLocation(place, style)} `;
      const on = machines === undefined ? '' : `on ${oneLine(machines.join(', '))} `;
      return [
        colors[severityColors[severity]](severity) + emphasize(first!.slice(severity.length)),
        ...more.map(emphasize),
        `${indent}${at}${on}${colors.dim(`(${rule})`)}`,
        ...cycleLines(cycle, style),
        ...related
          .filter((each) => !isShownInCycle(cycle, each.place))
          .flatMap((each) => indented(`${oneLine(each.message).replace(/\.$/, '')}: ${formatLocation(each.place, style)}`, style)),
        ...(suggestion === null ? [] : indented(oneLine(suggestion), style).map(colors.dim)),
      ];
    },
  );
}

function oneLine(text: string): string {
  return printable(text.replaceAll(/\s+/g, ' '));
}
