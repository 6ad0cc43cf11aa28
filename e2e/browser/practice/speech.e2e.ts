// The answer field's clock, and speech with simulated recognisers.
import { expect, type Locator, type Page } from '@playwright/test';
import { freshEmail, signUp } from '../../support/account-forms.ts';
import { objectionsInBothThemes } from '../../support/axe.ts';
import { hydrated } from '../../support/scripts.ts';
import { address, insecureHost } from '../../support/settings.ts';
import { test } from '../../support/test.ts';
import { expectUnderThumb } from './thumb.fixture.ts';

const field = (page: Page): Locator => page.getByRole('main').getByRole('textbox');
const button = (page: Page, name: RegExp | string): Locator => page.getByRole('button', { name }).first();
const refusal = (page: Page): Locator => page.getByRole('main').getByRole('alert');

test('a double click only starts the clock, and a typist is neither cut off nor over time', async ({ page }) => {
  await page.clock.install();
  await page.goto('/practice/booking');
  await button(page, /^Start the clock/).dblclick();
  await page.clock.fastForward('05:00');
  await expect(page.getByRole('timer')).toHaveText(/^\+/);
  await expect(refusal(page)).toBeEmpty();
  await field(page).fill('I update the seat');
  await expect(page.getByText('Take your time')).toBeVisible();
  await expect(page.getByRole('timer')).toBeHidden();
  await expect(button(page, /^Done/)).toBeEnabled();
});

test('Ctrl+Enter starts the clock', async ({ page }) => {
  await page.goto('/practice/booking');
  await expect(button(page, /^Start the clock/)).toBeVisible();
  await field(page).press('Control+Enter');
  await expect(button(page, 'Pause')).toBeVisible();
});

/** Chrome with a recogniser that needs a download, hears two phrases, and then finds the microphone blocked. */
function fakeRecogniser(): void {
  const phrases = ['I update the seat', 'only if it is free'];
  class SpeechRecognition {
    static available = async () => 'downloadable';
    static install = async () => true;
    processLocally = false;
    onresult = (_: unknown) => {};
    onerror = (_: unknown) => {};
    onend = () => {};
    abort() {}
    stop() {
      this.onend();
    }
    async start() {
      const phrase = await Promise.resolve(this.processLocally && phrases.shift());
      if (!phrase) return this.onerror({ error: 'not-allowed' });
      for (const transcript of ['a first guess', phrase]) this.onresult({ results: [[{ transcript }]] });
    }
  }
  Object.assign(window, { SpeechRecognition, chrome: { app: {} } });
}

test('speech is recognised on the device and added to the text, and the clock counts past the time', async ({
  page,
}) => {
  await page.addInitScript(fakeRecogniser);
  await page.clock.install();
  const response = await page.goto('/practice/booking');
  expect(response?.headers()['permissions-policy']).toContain('microphone=(self)');
  await button(page, 'Download dictation').click();
  await button(page, /^Speak/).click();
  await expect(field(page)).toHaveValue('I update the seat');
  await page.clock.fastForward('03:20');
  await expect(page.getByRole('timer')).toHaveText(/^\+/);
  for (const name of ['Pause', 'Speak', 'Pause', 'Speak']) await button(page, name).click();
  await expect(refusal(page)).toHaveText('The microphone is blocked. Type, or allow it in the browser.');
  await expect(field(page)).toHaveValue('I update the seat only if it is free');
});

/** As in the specification, `stop()` delivers what is not yet recognised, and `abort()` drops it. */
function slowRecogniser(fault: 'none' | 'never-ends' | 'service-not-allowed'): void {
  const phrases = [
    ['I update the seat', 'only if it is free'],
    ['and then', 'I check the row count'],
  ];
  class SpeechRecognition {
    static available = async () => 'available';
    phrase = phrases.shift() ?? [];
    onresult?: (_: unknown) => void;
    onerror?: (_: unknown) => void;
    onend?: () => void;
    deliver(parts: readonly string[]) {
      this.onresult?.({ results: parts.map((transcript) => [{ transcript }]) });
    }
    abort() {
      this.phrase = [];
    }
    start() {
      setTimeout(() =>
        fault === 'service-not-allowed' ? this.onerror?.({ error: fault }) : this.deliver(this.phrase.slice(0, 1)),
      );
    }
    stop() {
      setTimeout(() => {
        this.deliver(this.phrase);
        if (fault !== 'never-ends') this.onend?.();
      });
    }
  }
  Object.assign(window, { SpeechRecognition, chrome: { app: {} } });
}

for (const fault of ['none', 'never-ends'] as const) {
  test(`Pause and Done deliver the last spoken words to the saved answer (fault: ${fault})`, async ({ page }) => {
    await page.addInitScript(slowRecogniser, fault);
    await page.goto('/practice/booking');
    await button(page, /^Speak/).click();
    await expect(field(page)).toHaveValue('I update the seat');
    await button(page, 'Pause').click();
    await expect(field(page)).toHaveValue('I update the seat only if it is free');
    await button(page, 'Speak').click();
    await expect(field(page)).toHaveValue(/and then$/);
    await button(page, /^Done/).click();
    await expect
      .poll(async () => (await page.request.get('/api/export/data.json')).text())
      .toContain('I update the seat only if it is free and then I check the row count');
  });
}

test('a browser that cannot recognise speech after all says so, and offers it no more', async ({ page }) => {
  await page.addInitScript(slowRecogniser, 'service-not-allowed' as const);
  await page.goto('/practice/booking');
  await button(page, /^Speak/).click();
  await expect(refusal(page)).toContainText('cannot recognise speech');
  await expect(button(page, /^Speak/)).toBeHidden();
});

/** A phone with only its maker's service. Chrome ends after each phrase, and a home-screen app may never answer. */
function phoneRecogniser(kind: 'chrome' | 'home-screen'): void {
  const phrases = ['I update the seat', '', 'only if it is free'];
  class Recognition {
    onresult?: (_: unknown) => void;
    onerror?: (_: unknown) => void;
    onend?: () => void;
    abort() {
      sessionStorage.setItem('microphone', 'off');
    }
    stop() {
      this.onend?.();
    }
    async start() {
      sessionStorage.setItem('microphone', 'on');
      const transcript = await Promise.resolve(phrases.shift());
      if (kind === 'home-screen' || transcript === undefined) return;
      if (transcript) this.onresult?.({ results: [[{ transcript }]] });
      else this.onerror?.({ error: 'no-speech' });
      this.onend?.();
    }
  }
  Object.assign(window, { SpeechRecognition: undefined, webkitSpeechRecognition: Recognition });
  const traits =
    kind === 'chrome'
      ? { userAgent: 'Linux; Android 10; K', userAgentData: { brands: [{ brand: 'Google Chrome' }] } }
      : { vendor: 'Apple Computer, Inc.' };
  for (const [name, value] of Object.entries(traits)) Object.defineProperty(navigator, name, { value });
}

const microphone = (page: Page): Promise<string | null> => page.evaluate(() => sessionStorage.getItem('microphone'));

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true });

  test('Speak waits for a consent, which is remembered and can be taken back', async ({ page }) => {
    await page.addInitScript(phoneRecogniser, 'chrome' as const);
    await page.goto('/practice/booking');
    await expectUnderThumb(button(page, /^Speak/));
    await expect(field(page)).toBeInViewport({ ratio: 1 });
    await button(page, /^Speak/).dblclick();
    await expect(refusal(page)).toHaveText(/sends your voice to Google.*Fencepost gets only the text/);
    expect(await objectionsInBothThemes(page, { within: 'main' })).toEqual([]);
    expect(await microphone(page)).toBeNull();
    await button(page, /^Allow and speak/).tap();
    await expect(field(page)).toHaveValue('I update the seat only if it is free');
    const box = await field(page).boundingBox();
    const bar = await page.locator('[data-bottom-bar]').boundingBox();
    expect(box!.y + box!.height).toBeLessThanOrEqual(bar!.y);
    await page.reload();
    await expect(field(page)).toHaveValue('I update the seat only if it is free');
    await button(page, 'Speak').tap();
    await expect(field(page)).toHaveValue(/free I update the seat only if it is free$/);
    await button(page, 'Turn off').tap();
    await expect.poll(() => microphone(page)).toBe('off');
    await button(page, 'Speak').tap();
    await expect(refusal(page)).toContainText('sends your voice');
    expect(await microphone(page)).toBe('off');
  });

  test('the next person is asked for their own consent after a sign-out', async ({ page }) => {
    await page.addInitScript(phoneRecogniser, 'chrome' as const);
    await signUp(page, freshEmail());
    await page.goto('/practice/booking');
    await button(page, /^Speak/).tap();
    await button(page, /^Allow and speak/).tap();
    await expect(field(page)).toHaveValue(/^I update the seat/);
    await page.goto('/account');
    await button(page, /^Sign out$/).tap();
    await page.waitForURL('/');
    await page.goto('/practice/booking');
    await button(page, /^Speak/).tap();
    await expect(refusal(page)).toContainText('sends your voice');
  });

  test('after “No, thanks”, the main button starts the clock, also on the next visit', async ({ page }) => {
    await page.addInitScript(phoneRecogniser, 'chrome' as const);
    await page.goto('/practice/booking');
    await button(page, /^Speak/).tap();
    await button(page, 'No, thanks').tap();
    await expectUnderThumb(button(page, /^Start the clock/));
    await page.reload();
    await expect(button(page, 'Speak')).toBeVisible();
    await expectUnderThumb(button(page, /^Start the clock/));
    expect(await microphone(page)).toBeNull();
  });

  test('a recogniser that never answers leads to the keyboard’s microphone', async ({ page }) => {
    await page.addInitScript(phoneRecogniser, 'home-screen' as const);
    await page.clock.install();
    await page.goto('/practice/booking');
    await button(page, /^Speak/).tap();
    await expect(refusal(page)).toContainText('sends your voice to Apple');
    await button(page, /^Allow and speak/).tap();
    await page.clock.fastForward('00:15');
    await expect(refusal(page)).toContainText('keyboard’s microphone');
    await field(page).fill('I update the seat');
    await expect(refusal(page)).toBeEmpty();
    expect(await microphone(page)).toBe('off');
  });

  test('over plain HTTP, the field points to the keyboard’s microphone', async ({ page }) => {
    await page.addInitScript(phoneRecogniser, 'chrome' as const);
    await page.goto(`${address.replace('localhost', insecureHost)}/practice/booking`);
    await hydrated(field(page));
    await button(page, /^Start the clock/).tap();
    await expect(button(page, 'Pause')).toBeVisible();
    await expect(field(page)).toHaveAttribute('placeholder', /keyboard’s microphone/);
    await expect(button(page, /^Speak/)).toBeHidden();
  });
});
