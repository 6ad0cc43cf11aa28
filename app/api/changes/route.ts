// GET /api/changes: the one question that an open tab asks when the learner returns to it. Never makes a guest.
import { jsonRoute } from '#lib/node/server/http/json-route.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { loadChangeMarks, tabOf } from '#lib/node/server/sync/change-marks.ts';
import type { ChangesReply } from '#lib/sync/change-marks.ts';

export const GET = jsonRoute(
  async (request): Promise<ChangesReply> => ({
    changes: await loadChangeMarks(await viewer(), tabOf(request)),
    now: Date.now(),
  }),
);
