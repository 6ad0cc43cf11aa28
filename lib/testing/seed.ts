// Loaded before every test file of Vitest: the properties try the same examples in each run. SEED=2 tries others.
import * as fc from 'fast-check';

fc.configureGlobal({ seed: Number(process.env.SEED ?? 1) });
