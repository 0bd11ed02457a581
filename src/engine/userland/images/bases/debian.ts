import type { FileList } from '../../files/build'
import { newDirectory, newFile, newLink } from '../../files/node'
import {
  type BaseImage,
  emptyDirectories,
  imageTree,
  lazyImageDirectory,
  mountPoints,
  once,
  programsIn,
  tmpDirectory,
} from './base'

/**
 * GNU coreutils. With `otherEssentials` and `sbinPrograms`, these are all the programs in Debian's
 * slim image.
 */
const coreutils = `[ arch b2sum base32 base64 basename basenc cat chcon chgrp chmod chown cksum comm cp
  csplit cut date dd df dir dircolors dirname du echo env expand expr factor false fmt fold groups head
  hostid id install join link ln logname ls md5sum mkdir mkfifo mknod mktemp mv nice nl nohup nproc
  numfmt od paste pathchk pinky pr printenv printf ptx pwd readlink realpath rm rmdir runcon seq sha1sum
  sha224sum sha256sum sha384sum sha512sum shred shuf sleep sort split stat stdbuf stty sum sync tac tail
  tee test timeout touch tr true truncate tsort tty uname unexpand uniq unlink users vdir wc who whoami
  yes`
const otherEssentials = `bash dash grep egrep fgrep sed gzip gunzip uncompress zcat zgrep zless zmore tar find
  xargs dmesg fallocate findmnt lsblk more mountpoint su mount umount flock getopt ionice last lscpu namei nsenter
  prlimit rev setpriv setsid taskset unshare whereis cmp diff diff3 sdiff run-parts tempfile which perl
  hostname dnsdomainname domainname login newgrp passwd chage chfn chsh gpasswd mawk awk clear infocmp
  reset tput tset getconf getent iconv ldd locale apt apt-cache apt-config apt-get apt-key apt-mark dpkg
  dpkg-deb dpkg-query update-alternatives`
const sbinPrograms = `chroot killall5 ldconfig useradd userdel usermod groupadd groupdel groupmod chpasswd
  adduser addgroup blkid losetup mkfs mkswap nologin pivot_root start-stop-daemon swapon swapoff`
const procps = 'free kill pgrep pidof pkill pmap ps pwdx tload top uptime vmstat w watch'

/** A user's `~/.profile`. Bash reads `~/.bashrc` in a login shell only because this file does. */
export const userProfile = `# ~/.profile: executed by Bourne-compatible login shells.
if [ -n "$BASH_VERSION" ] && [ -f ~/.bashrc ]; then . ~/.bashrc; fi
`

const passwd = `root:x:0:0:root:/root:/bin/bash
daemon:x:1:1:daemon:/usr/sbin:/usr/sbin/nologin
bin:x:2:2:bin:/bin:/usr/sbin/nologin
sys:x:3:3:sys:/dev:/usr/sbin/nologin
sync:x:4:65534:sync:/bin:/bin/sync
games:x:5:60:games:/usr/games:/usr/sbin/nologin
man:x:6:12:man:/var/cache/man:/usr/sbin/nologin
lp:x:7:7:lp:/var/spool/lpd:/usr/sbin/nologin
mail:x:8:8:mail:/var/mail:/usr/sbin/nologin
news:x:9:9:news:/var/spool/news:/usr/sbin/nologin
uucp:x:10:10:uucp:/var/spool/uucp:/usr/sbin/nologin
proxy:x:13:13:proxy:/bin:/usr/sbin/nologin
www-data:x:33:33:www-data:/var/www:/usr/sbin/nologin
backup:x:34:34:backup:/var/backups:/usr/sbin/nologin
list:x:38:38:Mailing List Manager:/var/list:/usr/sbin/nologin
irc:x:39:39:ircd:/run/ircd:/usr/sbin/nologin
_apt:x:42:65534::/nonexistent:/usr/sbin/nologin
nobody:x:65534:65534:nobody:/nonexistent:/usr/sbin/nologin
`

const group =
  `root:0 daemon:1 bin:2 sys:3 adm:4 tty:5 disk:6 lp:7 mail:8 news:9 uucp:10 man:12 proxy:13
  kmem:15 dialout:20 fax:21 voice:22 cdrom:24 floppy:25 tape:26 sudo:27 audio:29 dip:30 www-data:33
  backup:34 operator:37 list:38 irc:39 src:40 shadow:42 utmp:43 video:44 sasl:45 plugdev:46 staff:50
  games:60 users:100 nogroup:65534`
    .split(/\s+/)
    .map((entry) => `${entry.replace(':', ':x:')}:\n`)
    .join('')

const debianReleases: { readonly [codename: string]: readonly [major: string, version: string] } = {
  stretch: ['9', '9.13'],
  buster: ['10', '10.13'],
  bullseye: ['11', '11.11'],
  bookworm: ['12', '12.12'],
  trixie: ['13', '13.2'],
}

const ubuntuReleases: { readonly [version: string]: readonly [name: string, point: string] } = {
  '18.04': ['Bionic Beaver', '18.04.6'],
  '20.04': ['Focal Fossa', '20.04.6'],
  '22.04': ['Jammy Jellyfish', '22.04.5'],
  '24.04': ['Noble Numbat', '24.04.3'],
  '25.10': ['Questing Quokka', '25.10'],
}

export const debianCodenames = Object.keys(debianReleases)

export function debian(codename = 'trixie'): BaseImage {
  const [major, version] = debianReleases[codename] ?? ['13', '13.2']
  const release = {
    'etc/debian_version': `${version}\n`,
    'etc/issue': `Debian GNU/Linux ${major} \\n \\l\n\n`,
    'etc/os-release': newLink('../usr/lib/os-release'),
    'usr/lib/os-release': `PRETTY_NAME="Debian GNU/Linux ${major} (${codename})"
NAME="Debian GNU/Linux"
VERSION_ID="${major}"
VERSION="${major} (${codename})"
VERSION_CODENAME=${codename}
ID=debian
HOME_URL="https://www.debian.org/"
SUPPORT_URL="https://www.debian.org/support"
BUG_REPORT_URL="https://bugs.debian.org/"
`,
  }
  return {
    name: `debian-${codename}`,
    files: once(() => imageTree({ ...files, ...release })),
    passwd,
    group,
    system: 'debian',
  }
}

/** The Ubuntu base image: Debian's files, plus the procps tools such as `ps` and `top`. */
export function ubuntu(version = '24.04'): BaseImage {
  const [name, point] = ubuntuReleases[version] ?? ['Noble Numbat', '24.04.3']
  const codename = name.split(' ')[0]?.toLowerCase()
  const release = {
    'etc/debian_version': 'trixie/sid\n',
    'etc/lsb-release': `DISTRIB_ID=Ubuntu\nDISTRIB_RELEASE=${version}\nDISTRIB_CODENAME=${codename}\nDISTRIB_DESCRIPTION="Ubuntu ${point} LTS"\n`,
    'etc/os-release': newLink('../usr/lib/os-release'),
    'usr/lib/os-release': `PRETTY_NAME="Ubuntu ${point} LTS"
NAME="Ubuntu"
VERSION_ID="${version}"
VERSION="${point} LTS (${name})"
VERSION_CODENAME=${codename}
ID=ubuntu
ID_LIKE=debian
HOME_URL="https://www.ubuntu.com/"
SUPPORT_URL="https://help.ubuntu.com/"
BUG_REPORT_URL="https://bugs.launchpad.net/ubuntu/"
UBUNTU_CODENAME=${codename}
`,
  }
  return {
    name: `ubuntu-${version}`,
    files: once(() =>
      imageTree({ ...files, ...programsIn('usr/bin', procps, 'gnu/'), ...release }),
    ),
    passwd,
    group,
    system: 'debian',
  }
}

export const debianPrograms = lazyImageDirectory(() => ({
  ...programsIn('', `${coreutils} ${otherEssentials}`, 'gnu/'),
  sh: newLink('dash'),
  pager: newLink('more'),
}))

const files: FileList = {
  ...mountPoints,
  ...emptyDirectories(
    'boot home media mnt opt run/lock srv usr/games usr/include usr/lib/x86_64-linux-gnu',
  ),
  ...emptyDirectories(
    'usr/local/bin usr/local/lib usr/local/sbin usr/local/share usr/share/doc usr/src',
  ),
  ...emptyDirectories(
    'var/backups var/cache/apt/archives var/lib/apt/lists var/lib/dpkg var/log/apt',
  ),
  ...emptyDirectories(
    'var/mail var/opt var/spool etc/apt/apt.conf.d etc/profile.d etc/skel etc/init.d',
  ),
  'usr/bin': debianPrograms,
  'usr/sbin': lazyImageDirectory(() => programsIn('', sbinPrograms, 'gnu/')),
  bin: newLink('usr/bin'),
  sbin: newLink('usr/sbin'),
  lib: newLink('usr/lib'),
  lib64: newLink('usr/lib64'),
  'usr/lib64/ld-linux-x86-64.so.2': '',
  'etc/bash.bashrc': '# System-wide .bashrc file for interactive bash(1) shells.\n',
  'etc/group': group,
  'etc/host.conf': 'multi on\n',
  'etc/nsswitch.conf':
    'passwd:         files\ngroup:          files\nshadow:         files\n\nhosts:          files dns\n',
  'etc/passwd': passwd,
  'etc/shadow': newFile('root:*:20000:0:99999:7:::\n', { mode: 0o640, gid: 42 }),
  'etc/shells':
    '# /etc/shells: valid login shells\n/bin/sh\n/usr/bin/sh\n/bin/bash\n/usr/bin/bash\n',
  'etc/timezone': 'Etc/UTC\n',
  root: newDirectory({ mode: 0o700 }),
  'root/.bashrc': '# ~/.bashrc: executed by bash(1) for non-login shells.\n',
  'root/.profile': userProfile,
  tmp: tmpDirectory,
  'var/run': newLink('/run'),
  'var/tmp': tmpDirectory,
}
