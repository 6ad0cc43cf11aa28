// What to tell the learner when the browser stops listening by itself. Safari refuses if the system's recogniser is
// unavailable (WebKit's SpeechRecognitionPermissionManager.cpp), and inside some apps:
// https://github.com/openhab/openhab-ios/issues/1277

/** `isLasting`: another press would fail in the same way. */
export type SpeechTrouble = { readonly message: string; readonly isLasting: boolean };

type Circumstances = { readonly hasWorked: boolean; readonly isOnline: boolean; readonly isApple: boolean };

export const keyboardAdvice = 'Type, or use your keyboard’s microphone.';

const passing = (message: string): SpeechTrouble => ({ message, isLasting: false });
const lasting = (message: string): SpeechTrouble => ({ message, isLasting: true });

export function troubleOf(error: string | null, { hasWorked, isOnline, isApple }: Circumstances): SpeechTrouble {
  const cannotRun = lasting(`This browser cannot recognise speech here. ${keyboardAdvice}`);
  switch (error) {
    case 'not-allowed':
      return passing('The microphone is blocked. Type, or allow it in the browser.');
    case 'audio-capture':
      return passing('No microphone was found. Type your answer.');
    case 'network':
      // A Chromium without a speech service reports this too, at once and every time.
      if (isOnline && !hasWorked) return lasting(`This browser cannot reach a speech service. ${keyboardAdvice}`);
      return passing('The speech service did not answer. Press Speak to try again, or type.');
    case 'service-not-allowed':
      if (!isApple) return cannotRun;
      return lasting('Speech is off here. Turn on Siri or Dictation and open this page again in Safari, or type.');
    case 'language-not-supported':
      return cannotRun;
    default:
      return passing('The browser stopped listening. Press Speak to go on, or type.');
  }
}
