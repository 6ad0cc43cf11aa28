// What matters of a note type's style sheet: which elements keep their lines, and which are hidden.

/** By selector: a tag, a class with its dot, or an id with its #. */
export type Styles = ReadonlyMap<string, string>;
type Attributes = Readonly<Record<string, string>>;

const hiding = /display: *none|visibility: *hidden/gi;
const showing = /display: *(?! |none)|visibility: *visible/i;

/** Only plain selectors count. What any other rule shows, or only some screens hide, is not hidden. */
export function stylesIn(css: string): Styles {
  const rules = css
    .replace(/\/\*[^*]*\*\//g, '')
    .replace(/@media[^{}]*\{((?:[^{}]*\{[^{}]*\})*)\s*\}/g, (_, inner: string) => inner.replace(hiding, ''))
    .split('}')
    .map((rule) => rule.split('{'));
  const shown = new Set(
    rules.flatMap(([selectors = '', style = '']) => (showing.test(style) && selectors.match(/[.#][\w-]+/g)) || []),
  );
  const styles = new Map<string, string>();
  for (const [selectors = '', style = ''] of rules) {
    const mayHide = (selector: string): boolean => /^[.#]/.test(selector) && !shown.has(selector);
    if (!style.includes('white-space') && style.search(hiding) < 0) continue;
    for (const selector of selectors.split(',').map((one) => one.trim())) {
      styles.set(selector, `${styles.get(selector) ?? ''};${mayHide(selector) ? style : style.replace(hiding, '')}`);
    }
  }
  return styles;
}

export function styleOf(name: string, attributes: Attributes, styles: Styles): string {
  const classes = attributes.class?.split(' ').map((one) => `.${one}`) ?? [];
  const selectors = [name, ...classes, `#${attributes.id ?? ''}`];
  return [...selectors.map((selector) => styles.get(selector)), attributes.style].join(';');
}

const isHiddenByBrowser = (name: string, attributes: Attributes): boolean =>
  'hidden' in attributes ||
  'popover' in attributes ||
  (name === 'dialog' ? !('open' in attributes) : /^(noscript|datalist)$/.test(name));

export function isHidden(name: string, attributes: Attributes, styles: Styles): boolean {
  if (isHiddenByBrowser(name, attributes)) return true;
  const own = attributes.style ?? '';
  return (showing.test(own) ? own : styleOf(name, attributes, styles)).search(hiding) >= 0;
}
