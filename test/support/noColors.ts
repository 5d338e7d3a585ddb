// The colors of a report that a test compares as plain text.

import type { Colors } from '../../src/cli/terminal/colors.ts';

export const noColors: Colors = { heading: String, dim: String, good: String, bad: String };
