// Declares the types of the JSON that site/build/sandbox.go embeds in the sandbox page, and parses
// it. The JSON lists the ready-made clusters and the invariants that the simulator checks.

import { pageData } from '../../lib/page-config.ts';

/** A starting point. `repeat` runs one command many times at the end of the setup. */
export interface Preset {
  id: string;
  title: string;
  about: string;
  setup: string;
  repeat?: { line: string; times: number };
  script: string;
}

interface SandboxData {
  presets: Preset[];
  invariants: { name: string; sentence: string }[];
}

export const sandboxData = pageData<SandboxData>();
