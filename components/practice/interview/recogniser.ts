// The browser's speech recognition, but only where it runs on the device, so that no audio leaves it.

type Options = { readonly langs: readonly string[]; readonly processLocally: true };
export type Availability = 'available' | 'downloadable' | 'downloading' | 'unavailable';

type Recognition = {
  lang: string;
  continuous: boolean;
  interimResults: boolean;
  processLocally: boolean;
  onresult: ((event: { results: ArrayLike<ArrayLike<{ transcript: string }>> }) => void) | null;
  onerror: ((event: { error: string }) => void) | null;
  onend: (() => void) | null;
  start(): void;
  abort(): void;
};

type Recogniser = {
  new (): Recognition;
  available(options: Options): Promise<Availability>;
  install(options: Options): Promise<boolean>;
};

const language = 'en-US';
const onDevice: Options = { langs: [language], processLocally: true };
const browser = globalThis as unknown as { SpeechRecognition: Recogniser; chrome?: object };

/**
 * Chromium without Chrome's own layer, such as the headless shell or Electron, has `available` but kills the page that
 * calls it. That layer also fills `window.chrome`. Source: https://github.com/electron/electron/pull/52955
 */
const isBareChromium = (): boolean =>
  navigator.vendor === 'Google Inc.' && Object.keys(browser.chrome ?? {}).length === 0;

export async function speechAvailability(): Promise<Availability> {
  try {
    return isBareChromium() ? 'unavailable' : await browser.SpeechRecognition.available(onDevice);
  } catch {
    // The browser has no recognition, or cannot promise to run it on the device.
    return 'unavailable';
  }
}

export const installSpeech = (): Promise<boolean> => browser.SpeechRecognition.install(onDevice).catch(() => false);

/** `onWords` gets all words so far, since later ones can change earlier ones. Returns how to stop it for good. */
export function listen(onWords: (words: string) => void, onEnd: (error: string | null) => void): () => void {
  const recognition = new browser.SpeechRecognition();
  recognition.lang = language;
  recognition.processLocally = true;
  recognition.continuous = true;
  recognition.interimResults = true;
  recognition.onresult = ({ results }) =>
    onWords(Array.from(results, (result) => result[0]?.transcript.trim()).join(' '));
  recognition.onerror = ({ error }) => onEnd(error);
  recognition.onend = () => onEnd(null);
  recognition.start();
  return () => {
    Object.assign(recognition, { onresult: null, onerror: null, onend: null });
    recognition.abort();
  };
}
