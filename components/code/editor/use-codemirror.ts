// Loads the editor in the background. If that fails, the page keeps its plain text field.
import { useEffect, useState } from 'react';
import type * as codemirror from './codemirror.ts';

export type CodeMirror = typeof codemirror;

const address = '/code-tools/editor.js';

let loaded: CodeMirror | null = null;

export function useCodeMirror(): CodeMirror | null {
  const [module, setModule] = useState(loaded);
  useEffect(() => {
    import(/* turbopackIgnore: true */ address).then(
      (arrived: CodeMirror) => {
        loaded = arrived;
        setModule(arrived);
      },
      () => {},
    );
  }, []);
  return module;
}
