// Benchmarks the built page in Chromium: `npm run bench:page [-- GROUP …]`.
import { ensureBuilt } from './build.mjs'
import { ensureChromium, ensureDependencies, runTypeScript } from './setup.mjs'

const args = process.argv.slice(2)
ensureDependencies()
if (!args.includes('--dist')) ensureBuilt('page')
const chromium = ensureChromium()
if (chromium) process.env.KUBARIUM_CHROMIUM = chromium
await runTypeScript('src/testing/bench-page/main.ts', args)
