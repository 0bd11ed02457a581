// Benchmarks the built page in Chromium: `npm run bench:page [-- GROUP …]`.
import { ensureAllBuilt } from './build.mjs'
import { ensureDependencies } from './install.mjs'
import { ensureChromium, runTypeScript } from './setup.mjs'

const args = process.argv.slice(2)
ensureDependencies()
if (!args.includes('--dist')) await ensureAllBuilt()
const chromium = ensureChromium()
if (chromium) process.env.KUBARIUM_CHROMIUM = chromium
await runTypeScript('src/testing/bench-page/main.ts', args)
