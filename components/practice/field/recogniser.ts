// Finds out where this browser recognises speech: on the device, through its maker's service, or not at all.
// Chrome and Edge can send audio to a service, unless the page sets `processLocally`. Safari stays on the device where
// it can, but does not tell the page, so it needs the consent too. Brave, Opera and plain Chromium have no service.
// Sources:
// https://developer.mozilla.org/docs/Web/API/SpeechRecognition/processLocally
// https://learn.microsoft.com/deployedge/microsoft-edge-policies/speechrecognitionenabled
// https://github.com/WebKit/WebKit, in Source/WebCore/Modules/speech/cocoa/WebSpeechRecognizerTask.mm
// https://github.com/brave/brave-browser/issues/3725, https://github.com/Fyrd/caniuse/pull/4921
// https://github.com/mdn/web-speech-api/issues/61

type Quality = 'dictation' | 'command';
type Options = { readonly langs: readonly string[]; readonly processLocally: true; readonly quality: Quality };
export type Availability = 'available' | 'downloadable' | 'downloading' | 'unavailable';

export type Recognition = {
  lang: string;
  continuous: boolean;
  interimResults: boolean;
  processLocally: boolean;
  onresult: ((event: { results: ArrayLike<ArrayLike<{ transcript: string }>> }) => void) | null;
  onerror: ((event: { error: string }) => void) | null;
  onend: (() => void) | null;
  start(): void;
  stop(): void;
  abort(): void;
};

type Recogniser = {
  new (): Recognition;
  available(options: Options): Promise<Availability>;
  install(options: Options): Promise<boolean>;
};

const language = 'en-US';
const onDevice = (quality: Quality): Options => ({ langs: [language], processLocally: true, quality });
const browser = globalThis as unknown as {
  SpeechRecognition: Recogniser;
  webkitSpeechRecognition?: new () => Recognition;
  chrome?: object;
  navigator: { userAgentData?: { brands: readonly { brand: string }[] } };
};

/**
 * Chromium without Chrome's own layer, such as the headless shell or Electron, has `available` but kills the page that
 * calls it. That layer also fills `window.chrome`. Source: https://github.com/electron/electron/pull/52955
 */
const isBareChromium = (): boolean =>
  navigator.vendor === 'Google Inc.' && Object.keys(browser.chrome ?? {}).length === 0;

async function availabilityOf(quality: Quality): Promise<Availability> {
  try {
    return !isSecureContext || isBareChromium()
      ? 'unavailable'
      : await browser.SpeechRecognition.available(onDevice(quality));
  } catch {
    // The browser has no recognition, or cannot promise to run it on the device.
    return 'unavailable';
  }
}

/** On the device. The default, `command`, is a model for short phrases, and serves where there is no better one. */
export async function speechAvailability(): Promise<Availability> {
  const best = await availabilityOf('dictation');
  return best === 'unavailable' ? availabilityOf('command') : best;
}

const install = (quality: Quality): Promise<boolean> =>
  browser.SpeechRecognition.install(onDevice(quality)).catch(() => false);

export const installSpeech = async (): Promise<boolean> =>
  (await install('dictation')) || (await availabilityOf('command')) === 'available' || install('command');

/** A tablet that asks for desktop pages calls itself Linux. */
const isAndroid = (): boolean =>
  /Android/.test(navigator.userAgent) || (/Linux/.test(navigator.userAgent) && navigator.maxTouchPoints > 1);

/** `maker` gets the audio; null if the browser does not show who that is. */
export type SpeechService = { readonly maker: string | null };

function makerOfService(): string | null {
  // Every browser on an iPhone is WebKit, which uses Apple's recogniser.
  if (navigator.vendor === 'Apple Computer, Inc.') return 'Apple';
  if (/ Edg\//.test(navigator.userAgent)) return 'Microsoft';
  return browser.navigator.userAgentData?.brands.some(({ brand }) => brand === 'Google Chrome') ? 'Google' : null;
}

export function speechService(): SpeechService | null {
  if (!isSecureContext || !(browser.SpeechRecognition ?? browser.webkitSpeechRecognition)) return null;
  // These have the interface, but no service behind it. On Android, the system has one.
  const hasNone = isBareChromium() || 'brave' in navigator || / OPR\//.test(navigator.userAgent);
  return hasNone && !isAndroid() ? null : { maker: makerOfService() };
}

export type Place = 'device' | 'service';

export function newRecognition(place: Place): Recognition {
  const recognition = new (browser.SpeechRecognition ?? browser.webkitSpeechRecognition)();
  recognition.lang = language;
  recognition.processLocally = place === 'device';
  // With `continuous`, Android reports each guess as a final result, and still ends at a pause.
  recognition.continuous = place === 'device' || !isAndroid();
  recognition.interimResults = true;
  return recognition;
}
