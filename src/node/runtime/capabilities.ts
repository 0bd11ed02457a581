import type { ContainerConfig } from './cri'

/** In the order of their numbers. */
const names = (
  'CHOWN DAC_OVERRIDE DAC_READ_SEARCH FOWNER FSETID KILL SETGID SETUID SETPCAP LINUX_IMMUTABLE ' +
  'NET_BIND_SERVICE NET_BROADCAST NET_ADMIN NET_RAW IPC_LOCK IPC_OWNER SYS_MODULE SYS_RAWIO ' +
  'SYS_CHROOT SYS_PTRACE SYS_PACCT SYS_ADMIN SYS_BOOT SYS_NICE SYS_RESOURCE SYS_TIME ' +
  'SYS_TTY_CONFIG MKNOD LEASE AUDIT_WRITE AUDIT_CONTROL SETFCAP MAC_OVERRIDE MAC_ADMIN SYSLOG ' +
  'WAKE_ALARM BLOCK_SUSPEND AUDIT_READ PERFMON BPF CHECKPOINT_RESTORE'
).split(' ')

/** What the runtime leaves a container that asks for nothing. */
const usual = (
  'CHOWN DAC_OVERRIDE FSETID FOWNER MKNOD NET_RAW SETGID SETUID SETFCAP SETPCAP NET_BIND_SERVICE ' +
  'SYS_CHROOT KILL AUDIT_WRITE'
).split(' ')

/** What root may do in a container, a bit for each, as `/proc/1/status` has them. */
export function capabilitiesOf({ privileged, capabilities }: ContainerConfig): number {
  const { add = [], drop = [] } = capabilities ?? {}
  const plain = (name: string) => name.toUpperCase().replace(/^CAP_/, '')
  const dropped = drop.map(plain)
  const kept = new Set(dropped.includes('ALL') ? [] : usual)
  for (const name of dropped) kept.delete(name)
  for (const name of add.map(plain)) {
    for (const one of name === 'ALL' ? names : [name]) kept.add(one)
  }
  // Too many bits for an operator of 32.
  return names.reduce(
    (sum, name, number) => (privileged || kept.has(name) ? sum + 2 ** number : sum),
    0,
  )
}
