// Builds the site for the end-to-end tests and the benchmarks.
import { build, prepare } from '../lib/node/command/prepare.mjs';

prepare();
build();
