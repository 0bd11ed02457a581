// Benchmarks the built page in Chromium: `npm run bench:page [-- GROUP …]`.
import { ensureAllBuilt } from './build/build.ts'
import { ensureDependencies } from './build/install.ts'
import { runTypeScript } from './setup.ts'
import { ensureChromium } from './test-run/install-browsers.ts'

const args = process.argv.slice(2)
await ensureDependencies()
if (!args.includes('--dist')) await ensureAllBuilt()
const chromium = await ensureChromium()
if (chromium) process.env.KUBARIUM_CHROMIUM = chromium
await runTypeScript('src/testing/bench-page/main.ts', args)
