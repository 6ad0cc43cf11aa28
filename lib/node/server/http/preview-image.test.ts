import { expect, test } from 'vitest';
import { withPreviewOrigin } from './preview-image.ts';

const pageAt = (origin) => `<head><meta property="og:image" content="${origin}/icons/512.png"/></head>`;

test.each([
  ['https://locks.example', { host: 'app:3000' }, 'https://locks.example'],
  ['http://localhost:3000', { host: '192.168.1.5:3000' }, 'http://192.168.1.5:3000'],
  ['http://localhost:3000', { host: 'tunnel.example', 'x-forwarded-proto': 'https' }, 'https://tunnel.example'],
  ['http://localhost:3000', { host: '"><b>' }, 'http://localhost:3000'],
  ['http://localhost:3000', {}, 'http://localhost:3000'],
])('the site %s, asked with %o, has its image at %s', (site, headers, origin) => {
  expect(withPreviewOrigin(pageAt(''), new URL(site), headers)).toBe(pageAt(origin));
});
