// npm's `prepare` script. Builds the page and the command when the package is packed, published or
// installed from Git. It builds nothing after `npm ci` or `npm install` in a clone, where `npm
// start` builds on demand.
import fs from 'node:fs'
import { ensureBuilt } from './build.mjs'
import { ensureDependencies, root } from './setup.mjs'

const { npm_command: command = '', INIT_CWD: initialDirectory = root } = process.env
const isInstallInClone =
  ['ci', 'install', 'install-test', 'install-ci-test'].includes(command) &&
  fs.realpathSync(initialDirectory) === fs.realpathSync(root)
if (!isInstallInClone) {
  ensureDependencies()
  ensureBuilt('page')
  ensureBuilt('command')
}
