// Writes out the links in the help of a rule, for a terminal or a SARIF viewer, which can't follow a link into the package.

const linkToManual = /\[([^[\]]+)\]\((?:\.\.\/)*(docs\/[^)]+)\)/g;
const linkToRule = /\[([^[\]]+)\]\(([a-z-]+)\.md\)/g;

/** `[locks](PATH)` becomes `locks (manual: trace-concurrency/PATH)`, and `[a cycle](deadlock.md)` becomes `a cycle (rule deadlock)`. */
export function withoutLinks(markdown: string): string {
  return markdown
    .replaceAll(linkToManual, '$1 (manual: trace-concurrency/$2)')
    .replaceAll(linkToRule, (_link, label: string, rule: string) => (label === rule ? rule : `${label} (rule ${rule})`));
}
