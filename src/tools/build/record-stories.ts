// Adds the stories' recorded moments to dist/. `build.ts` runs it in a process of its own.
import path from 'node:path'
import { runnerImport } from 'vite'
import { root } from '../project-files.ts'

type Moments = typeof import('../plugins/moments-plugin.ts')
const { module } = await runnerImport<Moments>(
  path.join(root, 'src/tools/plugins/moments-plugin.ts'),
)
await module.addRecordedStories(path.join(root, 'dist'))
console.error('The stories are recorded.')
