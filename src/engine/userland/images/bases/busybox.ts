import type { FileList } from '../../files/build'
import { newDirectory, newLink } from '../../files/node'
import { applets } from './applet-names'
import {
  type BaseImage,
  emptyDirectories,
  imageTree,
  mountPoints,
  once,
  programsIn,
  tmpDirectory,
} from './base'

/** The applets that the busybox image has in addition to those that it shares with Alpine. */
const extraApplets = `bootchartd chpst ftpd ftpget ftpput httpd hush i2cdetect ifplugd inetd lpd lpq lpr man mt
  patch popmaildir rpm rpm2cpio runsv runsvdir sulogin sv svc svlogd tcpsvd telnet telnetd tftp tftpd
  ts udhcpd udpsvd users volname`

const passwd = `root:x:0:0:root:/root:/bin/sh
daemon:x:1:1:daemon:/usr/sbin:/bin/false
bin:x:2:2:bin:/bin:/bin/false
sys:x:3:3:sys:/dev:/bin/false
sync:x:4:100:sync:/bin:/bin/sync
mail:x:8:8:mail:/var/spool/mail:/bin/false
www-data:x:33:33:www-data:/var/www:/bin/false
operator:x:37:37:Operator:/var:/bin/false
nobody:x:65534:65534:nobody:/home:/bin/false
`

const group = `root:x:0:
daemon:x:1:
bin:x:2:
sys:x:3:
adm:x:4:
tty:x:5:
disk:x:6:
lp:x:7:
mail:x:8:
kmem:x:9:
wheel:x:10:root
cdrom:x:11:
dialout:x:18:
floppy:x:19:
video:x:28:
audio:x:29:
tape:x:32:
www-data:x:33:
operator:x:37:
utmp:x:43:
plugdev:x:46:
staff:x:50:
lock:x:54:
netdev:x:82:
users:x:100:
nobody:x:65534:
`

const files: FileList = {
  ...mountPoints,
  ...emptyDirectories('home usr/sbin var/spool/mail var/www'),
  ...programsIn('bin', Object.values(applets).join(' ')),
  ...programsIn('bin', `ash busybox sh ${extraApplets}`),
  'bin/sh': newLink('ash'),
  'etc/group': group,
  'etc/passwd': passwd,
  'etc/localtime': 'TZif2\nUTC0\n',
  'etc/network/if-up.d': newDirectory(),
  'etc/nsswitch.conf': 'passwd: files\ngroup: files\nhosts: files dns\n',
  'etc/shadow': 'root:*:10933:0:99999:7:::\n',
  root: newDirectory({ mode: 0o700 }),
  tmp: tmpDirectory,
  'usr/bin/env': newLink('../../bin/env'),
}

const glibc: FileList = {
  'lib/ld-linux-x86-64.so.2': '',
  'lib/libc.so.6': '',
  'lib/libm.so.6': '',
  'lib/libnss_dns.so.2': '',
  'lib/libpthread.so.0': '',
  'lib/libresolv.so.2': '',
  lib64: newLink('lib'),
}

export const busybox: BaseImage = {
  name: 'busybox',
  files: once(() => imageTree({ ...files, ...glibc })),
  passwd,
  group,
  system: 'busybox',
}

/** The base of `busybox:musl`: a statically linked binary without shared libraries. */
export const busyboxMusl: BaseImage = {
  ...busybox,
  name: 'busybox-musl',
  files: once(() => imageTree(files)),
}
