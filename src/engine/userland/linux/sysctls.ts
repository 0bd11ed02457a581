// The writable kernel parameters, by their paths below `/proc/sys`.

export const forwardingSysctls = {
  ipv4: 'net/ipv4/ip_forward',
  ipv6: 'net/ipv6/conf/all/forwarding',
}

/** The sysctls that pass bridged packets to netfilter. The module `br_netfilter` adds them. */
export const bridgeSysctls = {
  ipv4: 'net/bridge/bridge-nf-call-iptables',
  ipv6: 'net/bridge/bridge-nf-call-ip6tables',
}

export const defaultSysctls: ReadonlyMap<string, string> = new Map([
  ['fs/file-max', '9223372036854775807'],
  ['fs/inotify/max_user_instances', '128'],
  ['fs/inotify/max_user_watches', '65536'],
  ['kernel/domainname', '(none)'],
  ['kernel/msgmax', '8192'],
  ['kernel/panic', '10'],
  ['kernel/panic_on_oops', '1'],
  ['kernel/pid_max', '4194304'],
  ['kernel/shm_rmid_forced', '0'],
  ['kernel/shmmax', '18446744073692774399'],
  ['kernel/threads-max', '31234'],
  [bridgeSysctls.ipv4, '1'],
  [bridgeSysctls.ipv6, '1'],
  ['net/core/somaxconn', '4096'],
  [forwardingSysctls.ipv4, '0'],
  ['net/ipv4/ip_local_port_range', '32768\t60999'],
  ['net/ipv4/ip_unprivileged_port_start', '1024'],
  ['net/ipv4/ping_group_range', '0\t2147483647'],
  ['net/ipv4/tcp_keepalive_time', '7200'],
  ['net/ipv4/tcp_syncookies', '1'],
  [forwardingSysctls.ipv6, '0'],
  ['net/netfilter/nf_conntrack_max', '131072'],
  ['vm/max_map_count', '65530'],
  ['vm/overcommit_memory', '1'],
  ['vm/panic_on_oom', '0'],
  ['vm/swappiness', '60'],
])

/** Converts a name such as `vm.swappiness` to its path. A path stays as it is. */
export const sysctlPath = (name: string): string =>
  name.includes('/') ? name : name.replaceAll('.', '/')

/** Returns the value that Linux stores for a written text. Undefined if it rejects the text. */
export function parseSysctl(text: string, current: string): string | undefined {
  if (!/^-?\d/.test(current)) return text.trim()
  const words = text.trim().split(/\s+/, current.split(/\s+/).length)
  return words.every((word) => /^-?\d+$/.test(word)) ? words.join('\t') : undefined
}
