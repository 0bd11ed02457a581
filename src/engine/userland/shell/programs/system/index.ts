import { LazyModule } from '../../../../sim/lazy-module'
import { lazyProgram } from '../../lazy-program'
import { lsmod, modprobe, rmmod } from '../kernel/modules'
import { nsenter } from '../kernel/nsenter'
import { mkswap, swapoff, swapon } from '../kernel/swap'
import { sysctl } from '../kernel/sysctl'
import {
  clear,
  falseProgram,
  logger,
  mountpoint,
  nologin,
  pwd,
  reset,
  stty,
  trueProgram,
  tty,
  who,
} from './basics'
import { chroot } from './chroot'
import { nice, nohup, setsid, time, timeout, watch } from './command-wrappers'
import { date } from './date'
import { dmesg } from './dmesg'
import { env, printenv } from './env'
import { expr } from './expr'
import { getent } from './getent'
import { groups, id, whoami } from './id'
import { journalctl } from './journalctl'
import { kill, killall, pidof } from './kill'
import { lsof } from './lsof'
import { arch, free, hostname, nproc, uname, uptime, vmstat } from './machine'
import { pgrep, pkill } from './pgrep'
import { ps } from './ps'
import { sleep, usleep } from './sleep'
import { login, su, sudo } from './su'
import { top } from './top'

const vi = lazyProgram(new LazyModule(() => import('./vi')), (module) => module.vi)
const hostnamectl = lazyProgram(
  new LazyModule(() => import('./hostnamectl')),
  (module) => module.hostnamectl,
)
const tput = lazyProgram(new LazyModule(() => import('./tput')), (module) => module.tput)

/**
 * The utilities for processes, users and the machine, by the program name that a simulated binary
 * contains.
 */
export const systemPrograms = {
  true: trueProgram,
  false: falseProgram,
  arch,
  chroot,
  clear,
  date,
  env,
  free,
  groups,
  hostname,
  hostnamectl,
  id,
  logger,
  nice,
  nohup,
  nproc,
  printenv,
  pwd,
  reset,
  setsid,
  sleep,
  stty,
  time,
  timeout,
  tty,
  expr,
  mountpoint,
  nologin,
  users: who,
  who,
  dmesg,
  journalctl,
  login,
  lsof,
  su,
  sudo,
  top,
  tput,
  vi,
  vim: vi,
  getent,
  kill,
  killall,
  pgrep,
  pidof,
  pkill,
  ps,
  lsmod,
  mkswap,
  modprobe,
  nsenter,
  rmmod,
  swapoff,
  swapon,
  sysctl,
  uname,
  uptime,
  usleep,
  vmstat,
  watch,
  whoami,
}
