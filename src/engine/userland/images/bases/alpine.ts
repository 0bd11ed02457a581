import { newDirectory, newFile, newLink, newProgram } from '../../files/node'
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

const passwd = `root:x:0:0:root:/root:/bin/sh
bin:x:1:1:bin:/bin:/sbin/nologin
daemon:x:2:2:daemon:/sbin:/sbin/nologin
lp:x:4:7:lp:/var/spool/lpd:/sbin/nologin
sync:x:5:0:sync:/sbin:/bin/sync
shutdown:x:6:0:shutdown:/sbin:/sbin/shutdown
halt:x:7:0:halt:/sbin:/sbin/halt
mail:x:8:12:mail:/var/mail:/sbin/nologin
news:x:9:13:news:/usr/lib/news:/sbin/nologin
uucp:x:10:14:uucp:/var/spool/uucppublic:/sbin/nologin
cron:x:16:16:cron:/var/spool/cron:/sbin/nologin
ftp:x:21:21::/var/lib/ftp:/sbin/nologin
sshd:x:22:22:sshd:/dev/null:/sbin/nologin
games:x:35:35:games:/usr/games:/sbin/nologin
ntp:x:123:123:NTP:/var/empty:/sbin/nologin
guest:x:405:100:guest:/dev/null:/sbin/nologin
nobody:x:65534:65534:nobody:/:/sbin/nologin
`

const group = `root:x:0:root
bin:x:1:root,bin,daemon
daemon:x:2:root,bin,daemon
sys:x:3:root,bin
adm:x:4:root,daemon
tty:x:5:
disk:x:6:root
lp:x:7:lp
kmem:x:9:
wheel:x:10:root
floppy:x:11:root
mail:x:12:mail
news:x:13:news
uucp:x:14:uucp
cron:x:16:cron
audio:x:18:
cdrom:x:19:
dialout:x:20:root
ftp:x:21:
sshd:x:22:
input:x:23:
tape:x:26:root
video:x:27:root
netdev:x:28:
kvm:x:34:kvm
games:x:35:
shadow:x:42:
www-data:x:82:
users:x:100:games
ntp:x:123:
abuild:x:300:
utmp:x:406:
ping:x:999:
nogroup:x:65533:
nobody:x:65534:
`

/** The Alpine base image for a release such as `3.22`. */
export function alpine(release = '3.22'): BaseImage {
  return {
    name: `alpine-${release}`,
    files: once(() => imageTree(filesOf(release))),
    passwd,
    group,
    system: 'alpine',
  }
}

function filesOf(release: string) {
  const links = Object.entries(applets).flatMap(([directory, names]) =>
    names
      .trim()
      .split(/\s+/)
      .map((name) => [`${directory}/${name}`, newLink('/bin/busybox')]),
  )
  return {
    ...mountPoints,
    ...emptyDirectories(
      'home media/cdrom media/floppy media/usb mnt opt run srv usr/local/bin usr/share',
    ),
    ...emptyDirectories('var/cache/apk var/empty var/lib/apk var/log var/mail var/spool/cron'),
    ...Object.fromEntries(links),
    ...programsIn('bin', 'busybox'),
    'bin/ash': newLink('/bin/busybox'),
    'bin/sh': newLink('/bin/busybox'),
    'etc/alpine-release': `${release}.0\n`,
    'etc/apk/repositories': ['main', 'community']
      .map((part) => `https://dl-cdn.alpinelinux.org/alpine/v${release}/${part}\n`)
      .join(''),
    'etc/apk/world':
      'alpine-baselayout\nalpine-keys\nalpine-release\napk-tools\nbusybox\nmusl-utils\n',
    'etc/group': group,
    'etc/issue': `Welcome to Alpine Linux ${release}\nKernel \\r on \\m (\\l)\n\n`,
    'etc/nsswitch.conf': 'hosts: files dns\n',
    'etc/os-release': osRelease(release),
    'etc/passwd': passwd,
    'etc/profile.d': newDirectory(),
    'etc/shadow': newFile('root:*::0:::::\nnobody:!::0:::::\n', { mode: 0o640, gid: 42 }),
    'etc/shells': '/bin/ash\n/bin/sh\n',
    'etc/ssl/certs/ca-certificates.crt': '',
    'lib/ld-musl-x86_64.so.1': '',
    root: newDirectory({ mode: 0o700 }),
    'sbin/apk': newProgram('apk'),
    tmp: tmpDirectory,
    'usr/bin/getent': newProgram('getent'),
    'usr/bin/ldd': newProgram('ldd'),
    'usr/bin/ssl_client': newProgram('ssl_client'),
    'var/run': newLink('../run'),
    'var/tmp': tmpDirectory,
  }
}

function osRelease(release: string): string {
  return `NAME="Alpine Linux"
ID=alpine
VERSION_ID=${release}.0
PRETTY_NAME="Alpine Linux v${release}"
HOME_URL="https://alpinelinux.org/"
BUG_REPORT_URL="https://gitlab.alpinelinux.org/alpine/aports/-/issues"
`
}
