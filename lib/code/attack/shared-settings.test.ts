import { expect, test } from 'vitest';
import { isSharedSetting } from './shared-settings.ts';

test.each([
  'process.env.HOSTNAME_PREFIX',
  'process.env.HOST_LOCK_PREFIX',
  'process.env.DATE_PREFIX',
  'process.env.PODIP',
  'process.env.PROCESSID',
  'process.env.WORKER_LOCK_ID',
  'process.env.USER',
  'config.hostPrefix',
  'env.get(HOSTNAME).asString()',
  'config.build()',
])('%s may differ between processes', (name) => expect(isSharedSetting(name)).toBe(false));

test.each([
  'process.env.TASK_LOCK_KEY',
  'process.env.UPDATE_PREFIX',
  'process.env.REPORT_NAME',
  'env.USER_SERVICE_NAME',
  'Config.getInstance().prefix',
])('all processes can share %s', (name) => expect(isSharedSetting(name)).toBe(true));
