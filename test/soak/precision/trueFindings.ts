// The findings in published packages that a review has confirmed.

interface TrueFinding {
  readonly package: string;
  readonly rule: string;
  /** Relative to the package, with forward slashes. Null for a finding without a location. */
  readonly file: string | null;
  /** Why the finding is true. */
  readonly reason: string;
}

export const trueFindings: readonly TrueFinding[] = [];
