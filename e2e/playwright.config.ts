import os from 'node:os'
import { defineConfig } from '@playwright/test'
import { root } from '../src/tools/project-files.ts'
import { findChromium } from '../src/tools/test-run/install-browsers.ts'
import { isLanding } from '../src/tools/test-run/landing'
import { capWorkers } from '../src/tools/test-run/test-workers'

/** The web server's port. Set KUBARIUM_E2E_PORT to run two test runs at the same time. */
const port = Number(process.env.KUBARIUM_E2E_PORT ?? 4711)
const noBackgroundTraffic = [
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
]

export default defineConfig({
  testDir: import.meta.dirname,
  outputDir: `${root}/test-results`,
  // These timeouts only end a test that hangs. One assertion can wait for several clusters to boot,
  // which takes over 30 s on a busy computer.
  timeout: 600_000,
  expect: { timeout: 120_000 },
  fullyParallel: true,
  projects: [
    { name: 'smoke', grep: /@smoke/ },
    // Animations cost about 6 % of a journey's CPU time, so a slow journey has to opt in.
    {
      name: 'slow',
      grepInvert: isLanding ? /@smoke|@nightly/ : /@smoke/,
      use: { contextOptions: { reducedMotion: 'reduce' } },
    },
  ],
  workers: capWorkers(os.availableParallelism()),
  retries: 0,
  use: {
    // Without this, a click on a missing element waits until the whole test times out.
    actionTimeout: 120_000,
    baseURL: `http://127.0.0.1:${port}`,
    viewport: { width: 1280, height: 720 },
    screenshot: 'only-on-failure',
    // Blocks service workers, because `page.route` doesn't intercept their requests.
    serviceWorkers: 'block',
    launchOptions: {
      executablePath: findChromium(),
      args: [
        '--no-sandbox',
        '--disable-gpu',
        '--disable-quic',
        '--no-first-run',
        // A journey's pages are too short-lived to repay V8's most expensive compiler.
        '--js-flags=--no-turbofan',
        ...noBackgroundTraffic,
      ],
    },
  },
  webServer: {
    command: `node src/tools/prepare.mjs && node bin/kubarium.mjs --port ${port}`,
    cwd: root,
    url: `http://127.0.0.1:${port}`,
    timeout: 600_000,
    reuseExistingServer: false,
  },
})
