// Reads and sets the fields of a server-rendered page.

export type Field = HTMLInputElement | HTMLSelectElement | HTMLTextAreaElement;

/** The value that the server rendered. */
export function valueFromServer(field: Field): string {
  if (!(field instanceof HTMLSelectElement)) return field.defaultValue;
  const options = [...field.options];
  return (options.find(({ defaultSelected }) => defaultSelected) ?? options[0])?.value ?? '';
}

/** React ignores `field.value = …`, so this calls the native setter and dispatches the event. */
export function setNativeValue(field: Field, value: string): void {
  Object.getOwnPropertyDescriptor(Object.getPrototypeOf(field), 'value')?.set?.call(field, value);
  field.dispatchEvent(new Event(field instanceof HTMLSelectElement ? 'change' : 'input', { bubbles: true }));
}
