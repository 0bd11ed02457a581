import type { Process } from '../../shell/process'
import { isNamedAbsent } from '../absent-names'
import { isNearMiss } from '../near-miss'
import { assumedGap } from '../servers/gaps'

/**
 * The programs that Debian and Alpine packages install. Each key is a space-separated list of
 * package names.
 */
const programs: { readonly [names: string]: string } = {
  'apache2-utils httpd-tools': 'ab htpasswd',
  bash: 'bash',
  bc: 'bc',
  binutils: 'strings',
  'bind-tools bind9-dnsutils dnsutils bind9-host': 'dig host nslookup',
  'bsdextrautils bsdmainutils': 'column hexdump',
  'busybox-extras telnet': 'telnet',
  'containerd containerd.io': 'containerd',
  curl: 'curl',
  'default-mysql-client mysql-client mariadb-client': 'mysql mysqladmin',
  file: 'file',
  'gettext gettext-base gettext-envsubst envsubst': 'envsubst',
  git: 'git',
  'gnupg gnupg2': 'gpg',
  hey: 'hey',
  htop: 'htop',
  'iproute2 iproute2-ss': 'ip ss',
  'iputils iputils-ping inetutils-ping': 'ping',
  jq: 'jq',
  less: 'less',
  lsof: 'lsof',
  nano: 'nano',
  'net-tools': 'arp ifconfig netstat route',
  'netcat netcat-openbsd netcat-traditional': 'nc',
  nmap: 'nmap',
  openssl: 'openssl',
  'postgresql-client postgresql16-client postgresql17-client': 'psql pg_isready',
  procps: 'free kill pgrep pkill ps pwdx top uptime vmstat w watch',
  psmisc: 'fuser killall pstree',
  'py3-pip python3-pip': 'pip pip3 python3',
  'redis redis-tools': 'redis-cli',
  stress: 'stress',
  'stress-ng': 'stress-ng',
  sudo: 'sudo',
  supervisor: 'supervisord',
  tcpdump: 'tcpdump',
  traceroute: 'traceroute',
  tree: 'tree',
  'unzip zip': 'unzip zip',
  'vim vim-tiny': 'vi vim',
  wget: 'wget',
  xxd: 'xxd',
  'yq yq-go': 'yq',
}

/** Common packages whose contents aren't simulated. */
const otherPackages = `apt-transport-https apt-utils autoconf automake build-base build-essential
  ca-certificates cmake coreutils cron dialog findutils g++ gcc grep iperf iperf3
  iptables libpq-dev libssl-dev linux-headers locales lsb-release make musl-dev nodejs npm openssh
  openssh-client openssh-server perl php pkg-config python3 python3-venv rsync
  screen sed shadow software-properties-common strace tar tini tmux tzdata xz-utils zsh`

/** Returns the program that a package is named after, such as `aws` for `aws-cli`, if any. */
function namesakeOf(name: string): readonly string[] {
  const program = name.replace(/-?cli$|-client$|(?<=^node)js$/, '')
  return /^(?!lib)[a-z][a-z\d+]*$/.test(program) ? [program] : []
}

const packages = new Map<string, readonly string[]>()
for (const name of otherPackages.trim().split(/\s+/)) packages.set(name, namesakeOf(name))
for (const [names, list] of Object.entries(programs)) {
  for (const name of names.split(' ')) packages.set(name, list.split(' '))
}

const withoutVersion = (name: string): string => name.replace(/[=~<>].*$/, '')

/**
 * Returns the programs that a package installs. Undefined if the package doesn't exist: its name is
 * a typo, is meant not to exist, or is that of a program in another package, such as `dig`.
 */
export function packagePrograms(requested: string): readonly string[] | undefined {
  const name = withoutVersion(requested)
  const known = packages.get(name)
  if (known) return known
  const isMistake = [...packages].some(
    ([other, contents]) => contents.includes(name) || (other.length > 3 && isNearMiss(name, other)),
  )
  return isMistake || isNamedAbsent(name) ? undefined : namesakeOf(name)
}

/** Records the packages whose existence is a guess, and returns the lines that mark them. */
export function recordPackages({ computer }: Process, names: readonly string[]): string {
  computer.fallback?.notePackage()
  const guessed = names.map(withoutVersion).filter((name) => !packages.has(name))
  return guessed
    .map((name) => computer.recordGap(assumedGap('package', name, `the package ${name} exists`)))
    .join('')
}

/** Returns a made-up version for a package, derived from its name so that it is stable. */
export function packageVersion(name: string): string {
  const checksum = [...name].reduce((sum, char) => sum + char.charCodeAt(0), 0)
  return `${1 + (checksum % 9)}.${checksum % 23}.${checksum % 7}`
}
