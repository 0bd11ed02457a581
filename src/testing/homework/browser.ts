// The component tests' browser with real timers, so that a test can await the page's functions. Import it
// before React, which keeps references to the timer functions.
import '../page/browser'
import { vi } from 'vitest'

vi.useRealTimers()
