import { basePrograms } from '../../userland/images/bases/programs'
import type { Image } from '../../userland/images/image'
import { kubectl } from '../../userland/images/programs/kubectl'
import { lazyPrograms } from '../../userland/shell/lazy-program'
import type { Program } from '../../userland/shell/process'
import { shellPrograms } from '../../userland/shell/programs/shell'
import { utilitiesModule } from '../../userland/shell/utilities-module'

const utilityNames = `arch arp awk base64 basename bc cat chgrp chmod chown chroot clear cmp
  column comm cp curl cut date dd df diff dig dirname dmesg du egrep env envsubst expand expr
  fallocate false fgrep file find fmt fold free getent grep groups gunzip gzip head hexdump host
  hostname hostnamectl httpd id ifconfig install ip join journalctl jq kill killall less ln logger
  login ls lsmod lsof md5sum mkdir mkswap mktemp modprobe more mount mountpoint mv nc netstat nice
  nl nohup nologin nproc nsenter nslookup od openssl paste pgrep pidof ping ping6 pkill printenv
  ps pwd readlink realpath reset rev rm rmdir rmmod route sed seq setsid sha1sum sha224sum
  sha256sum sha384sum sha512sum shuf sleep sort split ss stat strings stty su sudo swapoff swapon
  sync sysctl tac tail tar tee telnet time timeout top touch tput tr traceroute tree true truncate
  tty umount uname unexpand uniq unlink uptime users usleep vi vim vmstat watch wc wget whereis
  which who whoami xargs xxd yes yq zcat`

/** The programs that are common to all images, by the name that an executable file refers to. */
export const programs: { readonly [name: string]: Program } = {
  ...shellPrograms,
  ...lazyPrograms(utilitiesModule, utilityNames, ({ utilities }) => utilities),
}

const clusterPrograms: typeof programs = { kubectl }

/**
 * Returns the program with this name in an image: the image's own, its base image's, or a common
 * one. Undefined if there is none.
 */
export function findProgram({ programs: own, system }: Image, name: string): Program | undefined {
  const base = system && basePrograms[system]
  return [own, base, programs, clusterPrograms].find((list) => list && Object.hasOwn(list, name))?.[
    name
  ]
}
