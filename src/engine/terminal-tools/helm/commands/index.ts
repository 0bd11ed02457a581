import type { HelmCommand } from '../call'
import { create } from './create'
import { dependency } from './dependency'
import { env } from './env'
import { get } from './get'
import { history } from './history'
import { install } from './install'
import { lint } from './lint'
import { list } from './list'
import { packageCommand } from './package'
import { pull } from './pull'
import { repo } from './repo'
import { rollback } from './rollback'
import { search } from './search'
import { show } from './show'
import { status } from './status'
import { template } from './template'
import { test } from './test'
import { uninstall } from './uninstall'
import { upgrade } from './upgrade'
import { version } from './version'

export const commands: readonly HelmCommand[] = [
  // Charts
  lint,
  packageCommand,
  show,
  template,

  // Repositories
  create,
  dependency,
  pull,
  repo,
  search,

  // Releases
  get,
  history,
  install,
  list,
  rollback,
  status,
  test,
  uninstall,
  upgrade,

  // The client
  env,
  version,
]
