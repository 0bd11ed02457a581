import type { Program } from '../../shell/process'
import { perl } from '../languages/perl'
import { apk } from '../packages/apk'
import { aptGet } from '../packages/apt'
import { installablePrograms } from '../packages/clients'
import { accountPrograms } from './add-account'
import { busyboxProgram } from './applets'
import type { BaseSystem } from './base'

/**
 * The programs that are specific to a distribution, keyed by the name that its executable files
 * refer to.
 */
export const basePrograms: {
  readonly [system in BaseSystem]: { readonly [name: string]: Program }
} = {
  alpine: { apk, busybox: busyboxProgram, ...installablePrograms, ...accountPrograms },
  busybox: { busybox: busyboxProgram },
  debian: { 'apt-get': aptGet, apt: aptGet, perl, ...installablePrograms, ...accountPrograms },
}
