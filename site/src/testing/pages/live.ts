// The live cluster page with hooks for browser tests.

import { installHooks } from '../hooks.ts';

import '../../pages/live.ts';

installHooks({});
