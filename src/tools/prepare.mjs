// npm's `prepare` script. Builds the page and the command when the package is packed, published or
// installed from Git. It builds nothing after `npm ci` or `npm install` in a clone, where `npm
// start` builds on demand.
import fs from 'node:fs'
import { ensureAllBuilt } from './build.mjs'
import { ensureBuildDependencies } from './install.mjs'
import { root } from './project-files.mjs'

const { npm_command: command = '', INIT_CWD: initialDirectory = root } = process.env
const isInstallInClone =
  ['ci', 'install', 'install-test', 'install-ci-test'].includes(command) &&
  fs.realpathSync(initialDirectory) === fs.realpathSync(root)
if (!isInstallInClone) {
  ensureBuildDependencies()
  await ensureAllBuilt()
}
