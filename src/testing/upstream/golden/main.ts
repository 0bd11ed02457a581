// Runs `command.ts` from a bundle, which takes much less CPU time than its separate modules.
import fs from 'node:fs'
import { pathToFileURL } from 'node:url'
import { bundleForNode } from '../../bench/bundle'

// `.ci/run` starts two replays at once, so each has its own file.
const name = `golden-${process.pid}.mjs`
const bundle = await bundleForNode('src/testing/upstream/golden/command.ts', name)
await import(pathToFileURL(bundle).href).finally(() => fs.unlinkSync(bundle))
