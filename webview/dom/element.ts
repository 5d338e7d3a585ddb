// Creates DOM elements. Text is only inserted as text nodes, because a trace is untrusted and must not be parsed as HTML.

export type Child = Node | string | null;

export interface Attributes {
  readonly [name: string]: string | number | boolean | null;
}

/** Creates an element. An attribute with the value `true` is set to the empty string; `false` and `null` omit it. */
export function element<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  attributes: Attributes = {},
  ...children: readonly Child[]
): HTMLElementTagNameMap[Tag] {
  const created = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (value === false || value === null) continue;
    created.setAttribute(name, value === true ? '' : String(value));
  }
  for (const child of children) if (child !== null) created.append(child);
  return created;
}

export function button(attributes: Attributes, run: (event: MouseEvent) => void, ...children: readonly Child[]): HTMLButtonElement {
  const created = element('button', { type: 'button', ...attributes }, ...children);
  created.addEventListener('click', run);
  return created;
}

export function replaceChildren(parent: Element, ...children: readonly Child[]): void {
  parent.replaceChildren(...children.filter((child) => child !== null));
}
