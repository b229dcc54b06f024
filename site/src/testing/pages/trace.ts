// The trace viewer with hooks for browser tests.

import { filteredEvents } from '../../features/trace/event-list.ts';
import { openTrace } from '../../features/trace/open.ts';
import { installHooks } from '../hooks.ts';

import '../../pages/trace.ts';

installHooks({
  hash: () => openTrace.value?.recording.trace.hash ?? '',
  shown: () => filteredEvents.value.length,
});
