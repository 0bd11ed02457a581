import type { Program } from '../../shell/process'
import { perl } from '../languages/perl'
import { apk } from '../packages/apk'
import { aptGet } from '../packages/apt'
import { clients } from '../packages/clients'
import { busyboxProgram } from './applets'
import type { System } from './base'

/** What the files of a system name, and no other shell has. */
export const basePrograms: {
  readonly [system in System]: { readonly [name: string]: Program }
} = {
  alpine: { apk, busybox: busyboxProgram, ...clients },
  busybox: { busybox: busyboxProgram },
  debian: { 'apt-get': aptGet, apt: aptGet, perl, ...clients },
}
