// Builds the page and the command, for `npm run build` and as npm's `prepare` script. It builds
// nothing after `npm ci` or `npm install` in a clone, where `npm start` builds on demand.
import fs from 'node:fs'
import { root } from '../project-files.ts'
import { ensureAllBuilt, ensureBuilt } from './build.ts'
import { ensureDependencies } from './install.ts'

if (process.argv.length > 2) {
  console.error('The build takes no arguments. For another directory, run: npm run export -- DIR')
  process.exit(2)
}

const { npm_command: command = '', INIT_CWD: initialDirectory = root } = process.env
const isInstallInClone =
  ['ci', 'install', 'install-test', 'install-ci-test'].includes(command) &&
  fs.realpathSync.native(initialDirectory) === fs.realpathSync.native(root)
if (!isInstallInClone) {
  await ensureDependencies()
  // `npm test` sets this variable. Its smoke journeys need neither the manual nor the stories.
  if (process.env.TEST_ONLY_SMOKE) await Promise.all([ensureBuilt('page'), ensureBuilt('command')])
  else await ensureAllBuilt()
  console.error('The page is in dist/, and the command in bin/.')
}
